# A network with all services, for a plain cluster. It runs rollup 900 with its clients and the sequencer of 901.
# Another team runs the sequencer of 902. See cluster-features.yaml for zones, priorities and monitoring.
network:
  id: example-mainnet
  genesis: "2026-06-01T00:00:11Z"
  genesisHash: "0x3333333333333333333333333333333333333333333333333333333333333333"
  partitions: 16
l1:
  chainId: 1
  registry: "0x1000000000000000000000000000000000000001"
  settlement: "0x1000000000000000000000000000000000000002"
  deployedAt: 23456789
rollups:
  "900": { mailbox: "0x2000000000000000000000000000000000000001", runClients: true }
  "901":
    mailbox: "0x2000000000000000000000000000000000000001"
    engine: http://rollup-901.example.org:8551
    secondClient: { node: "http://rpc-901.example.org:8545", engine: "http://rpc-901.example.org:8551" }
    verifier: http://verifier-901.example.org:8551
    planningNode: http://verifier-901.example.org:8545
  "902":
    sequencerUrl: https://rpc.other-team.example
    verifier: http://verifier-902.example.org:8551
    planningNode: http://verifier-902.example.org:8545
    trustedNode: http://replica-902.example.org:8545
    explorer: https://explorer.other-team.example
    reserves: ["0x3000000000000000000000000000000000000001"]
keys:
  from: { postgres-password: { name: postgres-app, key: password } }
kafka:
  bootstrapServers: kafka-0.example.org:9093,kafka-1.example.org:9093,kafka-2.example.org:9093
  protocol: SASL_SSL
  clientCertificate: true
  topics: { acls: true, users: true, retentionDays: 14 }
postgres:
  url: postgresql://postgres.example.org/superblock?sslmode=verify-full&sslrootcert=/etc/superblock/keys/postgres-ca.crt
  migrator: true
imagePullSecrets: [{ name: registry }]
defaults:
  replicas: 3
  image: { registry: registry.example.org }
  podLabels: { team: rollups }
  extraEnv: [{ name: LOGGING_STRUCTURED_FORMAT_CONSOLE, value: ecs }]
  config:
    management:
      opentelemetry: { tracing: { export: { otlp: { endpoint: "http://collector.monitoring:4318/v1/traces" } } } }
      tracing: { sampling: { probability: 0.1 } }
services:
  slot-service:
    image: { digest: "sha256:4444444444444444444444444444444444444444444444444444444444444444" }
    extraEnv: [{ name: LOGGING_FILE_PATH, value: /var/log/superblock }]
    extraVolumes: [{ name: logs, emptyDir: {} }]
    extraVolumeMounts: [{ name: logs, mountPath: /var/log/superblock }]
  xt-queue-service:
    config: { superblock: { security: { public-submission: true } } }
  sequencer:
    tolerations: [{ key: sequencer, operator: Exists, effect: NoSchedule }]
    config: { superblock: { sequencer: { preconfirmation: { slasher: "0x3000000000000000000000000000000000000001" } } } }
  sequencer-901:
    config: { superblock: { sequencer: { block-time: 2s, require-tips: true } } } # false: xTs are delivered free
  p2p-gateway:
    enabled: true
    replicas: 2
    config:
      gateway:
        announce: [/dns4/p2p.example.org/tcp/9000]
        chains:
          - { id: 901, slasher: "0x3000000000000000000000000000000000000001", schedule: "https://example.org/901" }
  relayer-service:
    enabled: true
    config:
      superblock: { security: { public-submission: true } } # web pages post orders without an API key
      relayer:
        mailbox: "0x2000000000000000000000000000000000000001"
        chains: [901, 902]
        fee-recipient: "0x4000000000000000000000000000000000000001"
        fees: [{ chain: 901, token: "0x5000000000000000000000000000000000000001", per-ether: "3000000000" }]
        max-cost: "2000000000000000"
p2p: { identitiesSecret: p2p-identities }
ingress:
  enabled: true
  # Or, with the Gateway API, `gateways` as in cluster-features.yaml.
  className: traefik
  hosts: [{ host: superblock.example.org }]
  tls: [{ hosts: [superblock.example.org], secretName: superblock-tls }]
networkPolicy:
  clients: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ingress } } }]
  monitoring: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } } }]
test: { sendXt: true }
