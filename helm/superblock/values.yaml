# ChartReadmeTest generates README.md from the comments that begin with "--".
enabled: true # -- Only for the `condition` with which a parent chart switches this one off
nameOverride: "" # -- Replaces the chart's name in names and labels
fullnameOverride: "" # -- Replaces the prefix of all names
imagePullSecrets: [] # -- Secrets for a private registry

# A whole trial network in one pod, with public keys. Takes the pod values of `defaults` too.
devnet:
  enabled: null # -- Runs only the trial network. Unset: true on an install without `network.id`
  resources: { requests: { cpu: "1", memory: 2Gi }, limits: { memory: 3Gi } } # -- Resources of the trial's pod

# All services of a network must agree on these. Never change them.
network:
  id: "" # -- The network's name, which every signature covers
  genesis: "" # -- When slot 1 starts, aligned with an L1 slot: 2026-01-01T00:00:11Z
  genesisHash: "" # -- The hash that SuperblockSettlement was deployed with
  partitions: 8 # -- Partitions of each Kafka topic that is keyed by chain; choose about one for each rollup
  slotDuration: 12s # -- The length of a slot
  sealCutover: 8s # -- When in a slot the publisher seals it
  scpTimer: 3s # -- How long the publisher waits for votes
  minL1Depth: 48s # -- How old an OP Stack rollup's L1 origin must be
l1:
  chainId: null # -- The services refuse a node of another chain
  registry: "" # -- The address of RollupRegistry
  settlement: "" # -- The address of SuperblockSettlement
  deployedAt: 0 # -- The L1 block in which the registry was deployed

# The chart runs a sequencer for each rollup that has no sequencerUrl.
# With runClients it also runs the rollup's geth and its verifying geth:
#   "900": { mailbox: "0x...", runClients: true }
#   "901": { mailbox: "0x...", engine: "http://geth:8551", verifier: "http://second-geth:8551" }
# A second geth takes users' calls off the first: secondClient: { node: "http://rpc:8545", engine: "http://rpc:8551" }
#   "902": { sequencerUrl: "https://rpc.other-team.example", verifier: "http://third-geth:8551" }
# A rollup needs runClients or a verifier, unless `superblock rollup admit --unverified` has waived that.
# `planningNode` is the JSON-RPC on which the queue plans xTs: usually the verifier's, as it is with runClients.
# `opStack: { members: 1 }` puts the sequencer between op-node and the client: see examples/op-stack.yaml.
# `trustedNode` is the JSON-RPC of your own replica of an OP Stack rollup. It says which blocks are finalized.
# `storageClass` is for the sequencer's small volume, which holds the heads that it has sent last.
# `explorer` is the rollup's own block explorer. The console links to it.
# `reserves` has the quoted addresses of the liquidity reserves on the rollup that the network lists for apps.
rollups: {} # -- By chain id: `mailbox` with `runClients` or `engine`, or `sequencerUrl`; values.yaml has the rest

# The clients of the rollups with runClients. `defaults` says on which nodes they run.
geth:
  image: ethereum/client-go:v1.17.12 # -- A change restarts every geth
  storage: 100Gi # -- The volume of each geth. It outlives the release, and an upgrade cannot change it
  storageClass: "" # -- Empty: the cluster's default
  cacheMiB: 512 # -- geth's `--cache`; keep it below a third of the memory limit
  resources: { requests: { cpu: 500m, memory: 1Gi }, limits: { memory: 2Gi } } # -- Resources of each geth

# Each pod gets only the entries that it needs. The release's notes list them.
keys:
  existingSecret: "" # -- The one Secret with all keys and passwords. Empty: `<fullname>-keys`
  values: {} # -- Entries, if the chart is to create that Secret
  from: {} # -- Entries in other Secrets: `{postgres-password: {name: pg, key: password}}`

kafka:
  bootstrapServers: "" # -- host:port, separated by commas
  protocol: PLAINTEXT # -- PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL
  saslMechanism: SCRAM-SHA-512 # -- PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512
  clientCertificate: false # -- Whether the services show a TLS certificate
  topics:
    create: true # -- A Job creates missing topics before each install and upgrade that has slot-service
    acls: false # -- The Job also gives each service's Kafka user its rights
    users: false # -- The Job also creates the SCRAM users, with the passwords of the entries `<user>.jaas`
    rollupQuotaMiB: 32 # -- With acls, the MiB a second that each rollup may write to a broker; 0 sets no quota
    replicationFactor: 3 # -- Copies of each record
    minInsyncReplicas: 2 # -- Copies that must acknowledge a record
    retentionDays: 7 # -- Must be longer than L1 takes to finalize
    # The slot topic grows by about 100 MB a day, or by 1.5 GB and more with 1,000 rollups.
    slotRetentionGiB: 16 # -- Size of the slot topic; it must cover a service's longest outage
    deadLetterRetentionDays: 30 # -- How long Kafka keeps refused records
postgres:
  url: "" # -- postgresql://host:port/database
  migrator: false # -- Whether a separate user migrates the schemas

defaults:
  enabled: true # -- Set to false to install only the services that you enable by name
  replicas: 2 # -- superblock-service, relayer-service and sequencers run one. 0 stops every service
  image:
    registry: "" # -- The prefix of the repository: registry.example.org/team
    repository: "" # -- Empty: `superblock-<module>`
    tag: "" # -- Empty: the chart's appVersion
    digest: "" # -- sha256:..., instead of the tag; set it under `services.<name>`
    pullPolicy: IfNotPresent # -- Always, IfNotPresent or Never
  config: {} # -- Merged into the service's Spring configuration; see docs/reference/settings.md
  # In a small pod the JVM would choose the serial collector, whose pauses delay blocks.
  jvmOptions: -XX:+UseG1GC -XX:MaxRAMPercentage=70 -XX:+ExitOnOutOfMemoryError -XX:+UseTransparentHugePages # -- Options of the JVM
  optimizingCompiler: true # -- Set to false to run only the JVM's C1 compiler, which warms up sooner
  resources: { requests: { cpu: 500m, memory: 768Mi }, limits: { memory: 1536Mi } } # -- Resources of each pod
  extraEnv: [] # -- More environment variables; a service's list adds to this one
  extraVolumes: [] # -- More volumes; a service's list adds to this one
  extraVolumeMounts: [] # -- More mounts; a service's list adds to this one
  podLabels: {} # -- More labels
  podAnnotations: {} # -- More annotations
  priorityClassName: "" # -- As in a pod's spec
  nodeSelector: {} # -- As in a pod's spec
  tolerations: [] # -- As in a pod's spec
  affinity: {} # -- As in a pod's spec
  topologySpreadConstraints: [] # -- Empty: over hosts. The chart adds a missing labelSelector

# Each takes the values of `defaults`. With the optimizing compiler, four of them warm up so slowly after a restart that
# xTs expire. The queue uses it only with a second replica, unless you set it here: see docs/performance.md,
# "JVM options".
services:
  slot-service: { optimizingCompiler: false } # -- The publisher: decides xTs
  xt-queue-service: {} # -- Admits and ranks xTs
  block-store-service: { optimizingCompiler: false } # -- Checks and stores blocks
  superblock-service: {} # -- Publishes superblocks on L1
  console: {} # -- The web page and the one address of all APIs
  sequencer: { hold: false, optimizingCompiler: false } # -- All sequencers; `sequencer-<chainId>` sets one. `hold` keeps their pods in an upgrade
  p2p-gateway: { enabled: false, replicas: 1 } # -- A node of the preconfirmation network
  relayer-service: { enabled: false } # -- Pays for users' orders; see docs/operators/relayer.md

p2p:
  bridge: true # -- Whether p2p-gateway uses Kafka and L1, or only libp2p
  identitiesSecret: "" # -- A Secret with `<pod>.key` for each replica. Empty: each makes its own
  storageClass: "" # -- For the volume that holds a replica's identity
  service: { type: ClusterIP, annotations: {} } # -- How peers reach port 9000

ingress:
  enabled: false # -- Creates an Ingress, or HTTPRoutes if `gateways` is set
  className: "" # -- The Ingress's ingressClassName
  gateways: [] # -- The HTTPS listeners of the Gateway API, as a list of `{name, namespace, sectionName}`
  requestTimeout: 0s # -- An HTTPRoute's timeout; any but 0s cuts event streams. Empty: the Gateway's own
  annotations: {} # -- Annotations of the Ingress or the HTTPRoutes
  hosts: [] # -- A list of `{host, service}`; the default service is the console
  tls: [] # -- As in an Ingress's spec; it must cover every host. With `gateways`, the hosts that they have certificates for
networkPolicy:
  enabled: true # -- Refuses all traffic that the services do not need
  clients: [] # -- Peers that may use HTTP. Empty: the release's namespace
  monitoring: [] # -- Peers that read metrics, on the same port. If both are empty: the whole cluster
  opNodes: [] # -- Peers that may use a sequencer's Engine API: op-node and op-batcher. Empty: the release's namespace
  # Helm sees no Secret under Argo CD or in `helm template`. Unless you list the nodes' ports here, a pod with a URL
  # from such a Secret may connect to any TCP port.
  partnerPorts: [80, 443, 8080, 8545] # -- The ports of the other rollups' endpoints, which an OP Stack sequencer calls
  egressPorts: null # -- More ports, besides those of the URLs that Helm sees. Unset: 443, 8545, and any for unseen URLs
serviceAccount:
  annotations: {} # -- Annotations of the pods' ServiceAccount
serviceMonitor: { enabled: false, interval: 15s, labels: {} } # -- Metrics for the Prometheus operator
prometheusRule: { enabled: false, labels: {} } # -- Alert rules for the Prometheus operator
dashboards: { enabled: false, label: grafana_dashboard } # -- ConfigMaps for Grafana's sidecar

# Helm refuses each of these setups unless its value is true. See docs/operators/security.md.
insecure:
  sharedKafka: false # -- Allows a Kafka that other teams use without logins, TLS or ACLs
  ingressWithoutTls: false # -- Allows an Ingress that takes API keys over plain HTTP
  unverifiedPostgres: false # -- Allows a Postgres outside the cluster whose certificate is not verified
  plainHttp: false # -- Allows plain HTTP to a sequencer or a network outside the cluster
  publicDevnet: false # -- Allows an Ingress for the trial network, where anybody is an admin
checks:
  secrets: true # -- Helm refuses to go on while an entry is missing. Set to false for Secrets that come later
  imagePullSeconds: 180 # -- An upgrade fails before it replaces a pod if its images do not start within this time
# With any rollup here, a pod runs `superblock audit --follow`; see docs/rollups/audit.md.
audit:
  rollups: [] # -- The JSON-RPC URL of each rollup that a watchdog audits; needs the entry `audit-l1-url`
  tokens: [] # -- The watchdog compares the bridge's books only for these tokens; empty for all
  lagTimeout: 15m # -- How long a rollup may go on without an xT that its partner has run
  fromL1Block: 0 # -- The watchdog skips the heads before this L1 block, and before `l1.deployedAt`
# The topics Job, the watchdog and `helm test` run the image superblock-cli.
cli:
  image: {} # -- As `defaults.image`, and merged over it
  resources: { requests: { cpu: 100m, memory: 256Mi }, limits: { memory: 768Mi } } # -- Resources of these pods
test:
  sendXt: false # -- `helm test` also sends an xT and waits until it is final; needs `test.key` and `test-api-key`
