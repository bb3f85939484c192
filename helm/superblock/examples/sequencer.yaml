# One sequencer in somebody else's network. Its operator gives you network, l1, kafka and a Kafka login.
network:
  id: example-mainnet
  genesis: "2026-06-01T00:00:11Z"
  genesisHash: "0x3333333333333333333333333333333333333333333333333333333333333333"
l1:
  chainId: 1
  registry: "0x1000000000000000000000000000000000000001"
  settlement: "0x1000000000000000000000000000000000000002"
  deployedAt: 23456789
kafka: { bootstrapServers: "kafka.example.org:9093", protocol: SASL_SSL }
rollups:
  "902": { mailbox: "0x2000000000000000000000000000000000000001", engine: "http://geth:8551" }
defaults: { enabled: false, image: { registry: registry.example.org } }
services:
  sequencer:
    enabled: true
    config: { superblock: { sequencer: { publisher: "https://superblock.example.org" } } }
ingress:
  enabled: true
  hosts: [{ host: rpc.other-team.example, service: sequencer-902 }]
  tls: [{ hosts: [rpc.other-team.example], secretName: rpc-tls }]
