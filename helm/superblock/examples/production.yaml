# External Kafka with TLS and SCRAM, external Postgres, the Prometheus operator, a p2p-gateway.
image:
  repository: registry.example.org/superblock
  tag: 0.1.0
  pullSecrets: [{ name: registry }]
network:
  id: example-mainnet
  genesis: "2026-06-01T00:00:11Z"
  genesisHash: "0x3333333333333333333333333333333333333333333333333333333333333333"
l1:
  urlSecret: { name: l1-node, key: url }
  registry: "0x1000000000000000000000000000000000000001"
  settlement: "0x1000000000000000000000000000000000000002"
  deployedAt: 23456789
  chainId: 1
tracing: { endpoint: "http://collector.monitoring:4318/v1/traces", sampleRatio: 0.1 }
security:
  apiKeysSecret: { name: superblock-api-keys }
  publicSubmission: true
  limit: { perAddress: 20, trustedProxies: 1 }
kafka:
  bootstrapServers: kafka-0.example.org:9093,kafka-1.example.org:9093,kafka-2.example.org:9093
  security:
    protocol: SASL_SSL
    saslMechanism: SCRAM-SHA-512
    secret: kafka-admin
    clientCertificate: true
  acls: { create: true }
  topics:
    retention: { days: 14 }
    partitions: { sbcp.vote: 16, sbcp.mailbox: 16 }
postgres:
  url: postgresql://postgres.example.org:6432/superblock
  secret: { name: postgres-app }
  migratorSecret: { name: postgres-migrator }
  pool: 16
slotService:
  replicas: 3
  identitySecret: { name: slot-service-key, key: private }
  kafkaSecret: kafka-slot-service
  settings: { maxConcurrentInstances: 128, silence: 2s, settleAfter: 30m }
xtQueueService:
  replicas: 3
  identitySecret: { name: xt-queue-service-key }
  kafkaSecret: kafka-xt-queue-service
  settings: { maxPerSigner: 100, defaultExpiry: 5m }
blockStoreService:
  replicas: 3
  identitySecret: { name: block-store-service-key }
  kafkaSecret: kafka-block-store-service
  settings: { retention: 14d }
superblockService:
  identitySecret: { name: superblock-service-key }
  publisherSecret: { name: l1-publisher }
  kafkaSecret: kafka-superblock-service
  publishing: { maxFeeGwei: 300, maxGas: 800000 }
sequencers:
  settings: { nodeTimeout: 3s }
  preconfirmation: { slasher: "0x3000000000000000000000000000000000000001" }
  nodeSelector: { superblock/role: sequencer }
  tolerations: [{ key: sequencer, operator: Exists, effect: NoSchedule }]
  rollups:
    - chainId: 901
      mailbox: "0x2000000000000000000000000000000000000001"
      nodeSecret: { name: rollup-901, key: node }
      identitySecret: { name: rollup-901, key: sequencer }
      coordinatorSecret: { name: rollup-901, key: coordinator }
      engine: { url: "http://rollup-901.example.org:8551", jwtSecret: { name: rollup-901, key: jwt } }
      verifier: { url: "http://verifier-901.example.org:8551", jwtSecret: { name: verifier-901, key: jwt } }
      settings: { blockTime: 2s, feeRecipient: "0x2000000000000000000000000000000000000002" }
      kafkaSecret: kafka-sequencer-901
p2pGateway:
  enabled: true
  replicas: 2
  identitiesSecret: p2p-identities
  p2pService: { type: LoadBalancer }
  settings:
    announce: [/dns4/p2p.example.org/tcp/9000]
    readyPeers: 2
    chains:
      - id: 167000
        slasher: "0x3000000000000000000000000000000000000001"
        genesis: 1767225600
        signers: ["0x3000000000000000000000000000000000000002"]
      - id: 167001
        slasher: "0x3000000000000000000000000000000000000001"
        schedule: https://schedule.example.org/167001
console:
  enabled: true
  origin: https://console.example.org
  settings:
    slotService: https://slots.example.org
    xtQueueService: https://xts.example.org
    blockStoreService: https://blocks.example.org
    superblockService: https://superblocks.example.org
    sequencers: [{ chain: 901, url: "https://sequencer-901.example.org" }]
    gateways: [{ name: p2p-gateway-0, url: "https://p2p-0.example.org" }]
networkPolicy:
  clients:
    - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ingress } }
  monitoring:
    - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
  rpcPorts: [443, 8551]
serviceMonitor: { enabled: true, labels: { release: prometheus } }
prometheusRule: { enabled: true, labels: { release: prometheus } }
dashboards: { enabled: true }
