# Every value, with its default. What is empty here must be given: values.schema.json says so.
# Settings under `network`, `l1`, `settings` and `publishing` are the services' own, by their names.

image:
  # Where the images of the Dockerfile were pushed to: <repository>/slot-service:<tag> and so on.
  repository: superblock
  # The chart's appVersion when empty.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The network that all services belong to. Never change it while a network lives.
network:
  id: ""
  # When slot 1 starts, aligned with an Ethereum slot: 2026-01-01T00:00:00Z
  genesis: ""
  # The parent of the first superblock, the same as in SuperblockSettlement; not zero.
  genesisHash: ""
  slotDuration: 12s
  sealCutover: 8s
  scpTimer: 3s

l1:
  # The node's JSON-RPC URL stands in a Secret, since it often holds a token.
  urlSecret: { name: "", key: url }
  registry: ""
  settlement: ""
  # The L1 block of the registry's deployment.
  deployedAt: 0
  # If it is set, the services do not work with a node of another chain.
  # chainId: 1
  poll: 2s
  timeout: 5s
  logRange: 10000

# Each xT's trace, as OpenTelemetry spans by OTLP over HTTP.
tracing:
  # A collector: http://collector.monitoring:4318/v1/traces. Nothing is traced when empty.
  endpoint: ""
  # The part of the xTs that is traced, 0 to 1; all services pick the same ones.
  sampleRatio: 1.0

# Who may write over HTTP. Reading needs no key.
security:
  # A Secret with a line for each API key: its name, its roles and its hash, as
  # `superblock keys api` prints it. Changes count some seconds after Kubernetes has mounted them.
  apiKeysSecret: { name: "", key: keys }
  reload: 5s
  # Whether everybody may submit xTs, each address within its limit.
  publicSubmission: false
  # Requests that write, in a period. Behind an ingress trustedProxies says how many proxies each add
  # the address that they saw to X-Forwarded-For: with 0 all users together are one address.
  limit: { perAddress: 100, perKey: 1000, period: 1s, callers: 10000, trustedProxies: 0 }

kafka:
  # host:port, separated by commas. Empty with the trial Kafka.
  bootstrapServers: ""
  security:
    # PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL
    protocol: PLAINTEXT
    # PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512, with a SASL protocol
    saslMechanism: ""
    # A Secret with sasl.jaas.config (SASL) and ca.crt, tls.crt, tls.key in PEM, the key in PKCS#8
    # (TLS; tls.crt and tls.key where clients have certificates). A service's own kafkaSecret goes
    # before, so that each can have its own user.
    secret: ""
    # Whether the Secret holds tls.crt and tls.key, so that services show a certificate.
    clientCertificate: false
  acls:
    # The Job lets each service's Kafka user do what it needs and nothing else. Users are named like
    # the services: slot-service, xt-queue-service, block-store-service, superblock-service,
    # p2p-gateway, sequencer-<chainId>. Needs an authorizer in the brokers.
    create: false
  topics:
    # A Job creates what is missing. It changes no topic that is there.
    create: true
    image: apache/kafka:4.2.1
    replicationFactor: 3
    minInsyncReplicas: 2
    # Must reach beyond the finality of L1.
    retention: { days: 7 }
    # The slot topic is the publisher's log and must keep the last slot's start, however old: so much
    # of it is kept, on each broker. A service that was away for longer than it reaches back cannot
    # go on. It grows by some 100 MB a day, and with many rollups by 7,200 slots' starts a day: each
    # has 0.2 MB with 1,000 rollups, and 80 bytes more for each mailbox partner of each of them.
    slotRetention: { gibibytes: 16 }
    deadLetterRetention: { days: 30 }
    # By topic, where eight partitions are too few: { sbcp.vote: 32 }. The slot and superblock
    # topics are total orders and always have one.
    partitions: {}
    resources:
      requests: { cpu: 50m, memory: 256Mi }
      limits: { memory: 512Mi }
  trial:
    # One broker without replication, for trials only.
    enabled: false
    # A Secret with a password for each Kafka user, by its name: admin, and those under acls. Then
    # clients log in with SCRAM (security.protocol SASL_PLAINTEXT, saslMechanism SCRAM-SHA-512),
    # security.secret is admin's and each service has a kafkaSecret. Empty: no security.
    usersSecret: ""
    image: apache/kafka:4.2.1
    storage: 5Gi
    storageClass: ""
    resources:
      requests: { cpu: 250m, memory: 768Mi }
      limits: { memory: 1536Mi }

postgres:
  # postgresql://host:port/database. Empty with the trial Postgres.
  url: ""
  # Each service has its own schema, which it creates and migrates when it starts.
  secret: { name: "", usernameKey: username, passwordKey: password }
  # Who migrates, where the services' user may not change tables. The same user when empty.
  migratorSecret: { name: "", usernameKey: username, passwordKey: password }
  # The most connections of one replica.
  pool: 8
  trial:
    # One server without a standby or backups, for trials only.
    enabled: false
    image: postgres:17
    storage: 5Gi
    storageClass: ""
    resources:
      requests: { cpu: 250m, memory: 256Mi }
      limits: { memory: 1Gi }

# The publisher: one replica leads, the others take over.
slotService:
  replicas: 2
  identitySecret: { name: "", key: key }
  kafkaSecret: ""
  settings: {}
  resources:
    requests: { cpu: 500m, memory: 512Mi }
    limits: { memory: 1Gi }
  nodeSelector: {}
  tolerations: []
  affinity: {}
  podAnnotations: {}

# All replicas admit, one of them offers.
xtQueueService:
  replicas: 2
  identitySecret: { name: "", key: key }
  kafkaSecret: ""
  settings: {}
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 1Gi }
  nodeSelector: {}
  tolerations: []
  affinity: {}
  podAnnotations: {}

# One replica judges blocks, the others take over and answer.
blockStoreService:
  replicas: 2
  identitySecret: { name: "", key: key }
  kafkaSecret: ""
  settings: {}
  resources:
    requests: { cpu: 500m, memory: 768Mi }
    limits: { memory: 1536Mi }
  nodeSelector: {}
  tolerations: []
  affinity: {}
  podAnnotations: {}

# One process at a time publishes: there is no number of replicas.
superblockService:
  identitySecret: { name: "", key: key }
  # The L1 account that publishes. Nothing else may send from it.
  publisherSecret: { name: "", key: key }
  kafkaSecret: ""
  publishing: {}
  resources:
    requests: { cpu: 500m, memory: 768Mi }
    limits: { memory: 1536Mi }
  nodeSelector: {}
  tolerations: []
  affinity: {}
  podAnnotations: {}

# One sequencer for each rollup of the list. It keeps nothing but what its execution client has.
sequencers:
  # chainId, mailbox, identitySecret, coordinatorSecret, nodeSecret (the JSON-RPC URL of the execution
  # client) and engine, the client's Engine API: { url: .., jwtSecret: { name: .., key: .. } }. An anvil
  # has none. With verifier, the Engine API of a second client, block-store-service has every block
  # executed there before anybody relies on it. settings and kafkaSecret where they differ.
  rollups: []
  # blockTime, feeRecipient, nodeTimeout
  settings: {}
  # With a slasher, the slashing contract's address, blocks are promised to p2p-gateways.
  preconfirmation: {}
  resources:
    requests: { cpu: 500m, memory: 512Mi }
    limits: { memory: 1Gi }
  nodeSelector: {}
  tolerations: []
  affinity: {}
  podAnnotations: {}

# The preconfirmation network. Each replica has a libp2p identity of its own.
p2pGateway:
  enabled: false
  replicas: 1
  # A signing key lets it belong to the network of Kafka and L1; without it speaks libp2p alone.
  identitySecret: { name: "", key: key }
  kafkaSecret: ""
  # A Secret with a key file for each replica, named <pod>.key. When empty each replica makes an
  # identity at its first start and keeps it on its volume.
  identitiesSecret: ""
  # Peers, and the chains with their signers or schedules; docs/operators/gateway.md has them all.
  settings: {}
  storage: 1Gi
  storageClass: ""
  # How peers outside reach port 9000.
  p2pService: { type: ClusterIP, annotations: {} }
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 1Gi }
  nodeSelector: {}
  tolerations: []
  affinity: {}
  podAnnotations: {}

# The web page that shows the network. It is static; a reader's browser asks each service itself.
console:
  enabled: false
  replicas: 1
  # Where readers open the page: https://console.example.org. The services answer to this page and
  # to no other of a browser.
  origin: ""
  # Where a reader's browser finds slotService, xtQueueService, blockStoreService, superblockService,
  # sequencers (chain, url) and gateways (name, url): the addresses of your ingress.
  settings: {}
  resources:
    requests: { cpu: 50m, memory: 192Mi }
    limits: { memory: 384Mi }
  nodeSelector: {}
  tolerations: []
  affinity: {}
  podAnnotations: {}

# For the JVM of every service. In a small pod it would choose the serial collector, whose pauses delay blocks.
jvmOptions: -XX:+UseG1GC -XX:MaxRAMPercentage=70 -XX:+ExitOnOutOfMemoryError

serviceAccount:
  annotations: {}

networkPolicy:
  enabled: true
  # NetworkPolicyPeers that may use REST and JSON-RPC, as an ingress controller's namespace. Empty:
  # the release's own namespace.
  clients: []
  # NetworkPolicyPeers that may read metrics. Empty: everybody in the cluster.
  monitoring: []
  # TCP ports of L1 and of the execution clients.
  rpcPorts: [443, 8545, 8551]

# Need the Prometheus operator's custom resources.
serviceMonitor:
  enabled: false
  interval: 15s
  labels: {}
prometheusRule:
  enabled: false
  labels: {}
# ConfigMaps that Grafana's sidecar finds by this label.
dashboards:
  enabled: false
  label: grafana_dashboard
