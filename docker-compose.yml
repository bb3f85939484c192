# Each service in a container of its own, with real Kafka and Postgres. All keys are public: use it only for trials.
# The services' settings are in deploy/compose/services.yml. See docs/operators/install.md.
x-server: &server
  restart: unless-stopped
  # A chain, Kafka and Postgres save their data when they stop.
  stop_grace_period: 60s
  logging: { driver: json-file, options: { max-size: 10m, max-file: "2" } }
x-locked: &locked
  <<: *server
  read_only: true
  tmpfs: ["/tmp:exec,mode=1777"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
x-healthy: &healthy { condition: service_healthy }
x-service: &service
  <<: *locked
  environment: { JAVA_TOOL_OPTIONS: "-XX:+UseG1GC -XX:TieredStopAtLevel=1 -Xmx192m -XX:+ExitOnOutOfMemoryError" }
  volumes: [&settings "./deploy/compose/services.yml:/etc/superblock/config/config.yml:ro"]
  # The services stop before the servers that they write to.
  depends_on:
    contracts: { condition: service_completed_successfully }
    kafka: { condition: service_started }
    postgres: { condition: service_started }
    l1: *healthy
    rollup-a: *healthy
    rollup-b: *healthy
x-image: &image { context: ., dockerfile: deploy/images/service.Dockerfile }
x-sequencer: &sequencer { <<: *service, build: { <<: *image, args: [SERVICE=sequencer-service] } }
x-devnet: &devnet { <<: *locked, build: { context: ., dockerfile: deploy/images/devnet.Dockerfile } }
x-anvil: &anvil
  <<: *devnet
  entrypoint: >-
    anvil --host 0.0.0.0 --port 8545 --quiet --no-request-size-limit --hardfork osaka --slots-in-an-epoch 1
    --gas-limit 60000000 --state /var/lib/superblock/state.json --prune-history 128 --cache-path /var/lib/superblock/cache
  healthcheck: { test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/8545"], interval: 3s, retries: 20 }

services:
  console: { <<: *service, build: { <<: *image, args: [SERVICE=console] }, ports: ["127.0.0.1:8080:8080"] }
  slot-service: { <<: *service, build: { <<: *image, args: [SERVICE=slot-service] } }
  xt-queue-service: { <<: *service, build: { <<: *image, args: [SERVICE=xt-queue-service] } }
  block-store-service: { <<: *service, build: { <<: *image, args: [SERVICE=block-store-service] } }
  superblock-service: { <<: *service, build: { <<: *image, args: [SERVICE=superblock-service] } }
  p2p-gateway:
    <<: *service
    build: { <<: *image, args: [SERVICE=p2p-gateway] }
    volumes: [*settings, "p2p-gateway:/var/lib/superblock"]
  relayer-service: { <<: *service, build: { <<: *image, args: [SERVICE=relayer-service] } }
  sequencer-a:
    <<: *sequencer
    command: --spring.profiles.active=sequencer-a
    volumes: [*settings, "sequencer-a:/var/lib/superblock"]
  sequencer-b:
    <<: *sequencer
    command: --spring.profiles.active=sequencer-b
    volumes: [*settings, "sequencer-b:/var/lib/superblock"]

  kafka:
    <<: *server
    image: apache/kafka:4.4.0
    ports: ["127.0.0.1:19092:19092"]
    volumes: ["kafka:/var/lib/kafka/data"]
    # The image would make a volume without a name for each of these.
    tmpfs: ["/etc/kafka/secrets:mode=1777", "/mnt/shared/config:mode=1777"]
    environment:
      KAFKA_NODE_ID: "1"
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,HOST://:19092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092,HOST://127.0.0.1:19092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
      KAFKA_LOG_DIRS: /var/lib/kafka/data
  postgres:
    <<: *server
    image: postgres:17
    ports: ["127.0.0.1:15432:5432"]
    volumes: ["postgres:/var/lib/postgresql/data"]
    environment: { POSTGRES_HOST_AUTH_METHOD: trust }

  l1:
    <<: *anvil
    command: --chain-id 1337 --block-time 2 --state-interval 1
    ports: ["127.0.0.1:18545:8545"]
    volumes: ["l1:/var/lib/superblock"]
  rollup-a:
    <<: *anvil
    command: --chain-id 77777 --no-mining --order fifo --disable-pool-balance-checks -s 60 --preserve-historical-states
    volumes: ["rollup-a:/var/lib/superblock"]
  rollup-b:
    <<: *anvil
    command: --chain-id 88888 --no-mining --order fifo --disable-pool-balance-checks -s 60 --preserve-historical-states
    volumes: ["rollup-b:/var/lib/superblock"]
  # This deploys the contracts, registers the rollups and exits. It skips the work of earlier starts.
  contracts:
    <<: *devnet
    restart: on-failure
    tmpfs: ["/tmp:exec,mode=1777", "/var/lib/superblock:mode=1777"]
    depends_on: { l1: *healthy, rollup-a: *healthy, rollup-b: *healthy }
    command: >-
      setup-anvil --l1=http://l1:8545
      --genesis-hash=0xc0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0
      --network-id=compose
      --rollup=http://rollup-a:8545 --endpoint=http://sequencer-a:8080
      --rollup=http://rollup-b:8545 --endpoint=http://sequencer-b:8080

  prometheus:
    <<: *server
    image: prom/prometheus:v2.55.1
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./deploy/prometheus:/etc/prometheus:ro
      # prometheus.yml names this file by its relative path.
      - ./helm/superblock/files/rules.yml:/helm/superblock/files/rules.yml:ro
      - prometheus:/prometheus
  grafana:
    <<: *server
    image: grafana/grafana:11.3.0
    ports: ["127.0.0.1:3000:3000"]
    environment: { GF_AUTH_ANONYMOUS_ENABLED: "true", GF_AUTH_DISABLE_LOGIN_FORM: "true" }
    volumes:
      - ./deploy/compose/grafana/datasource.yml:/etc/grafana/provisioning/datasources/superblock.yml:ro
      - ./deploy/compose/grafana/dashboards.yml:/etc/grafana/provisioning/dashboards/superblock.yml:ro
      - ./helm/superblock/files/dashboards:/var/lib/grafana/dashboards:ro

# These hold one network. Keep all of them or none.
volumes:
  kafka: {}
  postgres: {}
  l1: {}
  rollup-a: {}
  rollup-b: {}
  sequencer-a: {}
  sequencer-b: {}
  p2p-gateway: {}
  prometheus: {}
