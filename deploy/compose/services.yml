# The Spring configuration of docker-compose.yml. An image activates the profile of its service. All keys are public.
slasher: "0x1000000000000000000000000000000000000001"
---
spring.config.activate.on-profile: "!console"
superblock.security: { profile: devnet, limit.trusted-proxies: 1 }
---
spring.config.activate.on-profile: "!console & !relayer-service"
spring.kafka.bootstrap-servers: kafka:9092
superblock:
  network:
    id: compose
    genesis: "2026-01-01T00:00:00Z"
    genesis-hash: "0xc0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0"
  l1:
    url: http://l1:8545
    registry: "0xf7df9c50c66a17c153aef91a4720000ea89b23ea"
    settlement: "0x5548404b361e846e1e6a1649e6136166e7bb9efd"
---
spring.config.activate.on-profile: >-
  xt-queue-service | block-store-service | superblock-service | p2p-gateway | relayer-service
superblock.postgres.url: postgresql://postgres:5432/postgres
---
spring.config.activate.on-profile: slot-service
superblock.identity.key: "0x93a82facd4a4cca459e5c0bdb8a369f24a0c30647b2ddea8ea88e6790e449b06"
---
spring.config.activate.on-profile: xt-queue-service
superblock.identity.key: "0x9e19b186553d91b2a609945418881fea4ef8bf4ffd9db9f57cc8fe4ccbc8a0d5"
---
spring.config.activate.on-profile: block-store-service
superblock.identity.key: "0x1ea13d33520877624623f27c81eb17633d3966f5169d0cbd68fea5c9d05d77fa"
---
spring.config.activate.on-profile: superblock-service
superblock.identity.key: "0x9256cb30c1f2f3c821b5b30a804c5e67a308138e9fc9462fd5ba189698cbf70c"
superblock.publishing.key: "0xda0acd909e5597d443e8e7e6c472cb32ebdf100b1026609f601c9d9dd07d4097"
---
spring.config.activate.on-profile: sequencer-a | sequencer-b
superblock.sequencer: { mailbox: "0x04a2a0c8742c2d203c2c7610391e9051febcd854", preconfirmation.slasher: "${slasher}" }
superblock.sequencer.publisher: http://console:8080
---
spring.config.activate.on-profile: sequencer-a
superblock:
  identity: { sender: sequencer/77777, key: "0xf2554da5ff875b03f9a0dddabc775bcebf68adbcf114222af50648d32a56685d" }
  sequencer.data-dir: /var/lib/superblock
  sequencer.node: http://rollup-a:8545
  sequencer.coordinator-key: "0xf5cadcb02cd0601f2da9a47380329aecd3332c515098ec007f0fb010f76cbb68"
---
spring.config.activate.on-profile: sequencer-b
superblock:
  identity: { sender: sequencer/88888, key: "0xc8d3bb66004322ce0689a40684a94f25fb411708c65471da7fb56809809065d7" }
  sequencer.data-dir: /var/lib/superblock
  sequencer.node: http://rollup-b:8545
  sequencer.coordinator-key: "0xb0d9f47f81762d68d46c65a6534258ffbf552d89e1d31ff8104b4e8426a1c828"
---
spring.config.activate.on-profile: p2p-gateway
superblock:
  identity: { sender: p2p-gateway/one, key: "0xaff14d3a045bcaae00f370832e88a8863422aa94a971e781eea5466f31e9a019" }
gateway:
  identity-file: /var/lib/superblock/identity.key
  chains:
    - { id: 77777, slasher: "${slasher}", genesis: 1767225600, signers: ["0x531894bcec7282979f78e0a542729ca8a8776758"] }
    - { id: 88888, slasher: "${slasher}", genesis: 1767225600, signers: ["0x012e244cabc9746ff840faf5947d76e88e28a439"] }
---
spring.config.activate.on-profile: relayer-service
relayer:
  network: http://console:8080
  queue: http://xt-queue-service:8080
  sequencers: { 77777: "http://sequencer-a:8080", 88888: "http://sequencer-b:8080" }
  api-key: relayer # On a devnet every key has every role.
  mailbox: "0x04a2a0c8742c2d203c2c7610391e9051febcd854"
  chains: [77777, 88888]
  fee-recipient: "0xfe01b688823ab8524a9c32d1483294b9afce5529"
  other-tokens-free: true
  sponsor: { any-contract: true, hourly-budget: "100000000000000000000" }
  max-cost: "100000000000000000"
  keys:
    - "0x01a492e2dca430fc6915ec2371a836e5beb7817cd2eea08ff75d8248fc74ba72"
    - "0xfb26d8258d38fa23249eaf89331a22a412a761247f119165df1eeaec1199a2c5"
    - "0xf2e8ce69a93cb8e746179b9847e782d20d6c5fd768e8085810b0d5a410f8d4db"
    - "0xc73d94ab3f23571c4335760667ed36bddec8ad75de5752c052af5acef34605ae"
---
spring.config.activate.on-profile: console
console:
  network: compose
  slot-service: http://slot-service:8080
  xt-queue-service: http://xt-queue-service:8080
  block-store-service: http://block-store-service:8080
  superblock-service: http://superblock-service:8080
  relayer-service: http://relayer-service:8080
  sequencers: [{ chain: 77777, url: "http://sequencer-a:8080" }, { chain: 88888, url: "http://sequencer-b:8080" }]
  gateways: [{ name: p2p-gateway, url: "http://p2p-gateway:8080" }]
  reserves:
    - { chain: 77777, address: "0x8cfb1d4425cca70f029a945c0a87ab711c803146" }
    - { chain: 77777, address: "0xd0bf6656800a52220f8fcc221b99589eb62a8bd8" }
    - { chain: 88888, address: "0x8cfb1d4425cca70f029a945c0a87ab711c803146" }
    - { chain: 88888, address: "0x2e8fabd0290d247011368b28201f6a2117be45b0" }
