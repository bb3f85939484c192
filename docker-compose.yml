# The network of ./superblock devnet as containers: two rollups, every service, Kafka, Postgres, L1,
# Prometheus and Grafana. All keys are the devnet's, which everybody knows, and so are the passwords in .env:
# for trials on one machine.
#   ./superblock build && docker-compose up --build
#   ./superblock submit pingpong --data docker
version: "3.8"

x-container: &container
  restart: unless-stopped
  read_only: true
  # Native libraries are unpacked and loaded there.
  tmpfs: ["/tmp:exec,mode=1777"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-depends: &depends
  kafka: { condition: service_healthy }
  postgres: { condition: service_healthy }
  contracts: { condition: service_completed_successfully }
  kafka-users: { condition: service_completed_successfully }

# What every service of the network must agree on.
x-network: &network
  JAVA_TOOL_OPTIONS: -XX:+UseG1GC -XX:TieredStopAtLevel=1 -Xmx192m -XX:+ExitOnOutOfMemoryError
  SPRING_KAFKA_BOOTSTRAPSERVERS: kafka:9092
  SPRING_KAFKA_PROPERTIES_SECURITY_PROTOCOL: SASL_PLAINTEXT
  SPRING_KAFKA_PROPERTIES_SASL_MECHANISM: SCRAM-SHA-512
  # The container kafka-users does it; no service may.
  SUPERBLOCK_KAFKA_CREATE: "false"
  SUPERBLOCK_SECURITY_PROFILE: devnet
  SUPERBLOCK_NETWORK_ID: compose
  SUPERBLOCK_NETWORK_GENESIS: "2026-01-01T00:00:00Z"
  SUPERBLOCK_NETWORK_GENESISHASH: "0xc0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0"
  SUPERBLOCK_L1_URL: http://l1:8545
  SUPERBLOCK_L1_REGISTRY: "0xb16ae1b7334660a2af32aaf214a4dab1105d1c0a"
  SUPERBLOCK_L1_SETTLEMENT: "0x7d7ade7a7a5b93bb841418a8f0d0d54233165257"
  SUPERBLOCK_L1_POLL: 1s
  # The console's page, by both names that a browser on this machine may have for it.
  SUPERBLOCK_CORS_ALLOWEDORIGINS: http://127.0.0.1:8094,http://localhost:8094

x-database: &database
  SUPERBLOCK_POSTGRES_URL: postgresql://postgres:5432/superblock
  SUPERBLOCK_POSTGRES_USERNAME: superblock
  SUPERBLOCK_POSTGRES_PASSWORD: ${POSTGRES_PASSWORD}

# What promises name, and gateways ask of them.
x-slasher: &slasher "0x1000000000000000000000000000000000000001"

services:
  kafka:
    image: apache/kafka:4.2.1
    restart: unless-stopped
    environment:
      KAFKA_NODE_ID: "1"
      KAFKA_PROCESS_ROLES: broker,controller
      # Services log in at 9092, each to what is its own. Who comes from this machine, at 19092, may read.
      KAFKA_LISTENERS: CLIENTS://:9092,HOST://:19092,ADMIN://:9094,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka:9092,HOST://127.0.0.1:19092,ADMIN://kafka:9094
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_INTER_BROKER_LISTENER_NAME: ADMIN
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:SASL_PLAINTEXT,HOST:PLAINTEXT,ADMIN:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
      KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
      KAFKA_SASL_MECHANISM_CONTROLLER_PROTOCOL: PLAIN
      KAFKA_LISTENER_NAME_ADMIN_PLAIN_SASL_JAAS_CONFIG: &administrator org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="${KAFKA_PASSWORD_ADMIN}" user_admin="${KAFKA_PASSWORD_ADMIN}";
      KAFKA_LISTENER_NAME_CONTROLLER_PLAIN_SASL_JAAS_CONFIG: *administrator
      KAFKA_LISTENER_NAME_CLIENTS_SASL_ENABLED_MECHANISMS: SCRAM-SHA-512
      KAFKA_LISTENER_NAME_CLIENTS_SCRAM___SHA___512_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required;
      KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
      KAFKA_SUPER_USERS: User:admin
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "1"
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: "0"
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    healthcheck:
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/9092"]
      interval: 5s
      retries: 24
    ports: ["127.0.0.1:19092:19092"]
    volumes: ["kafka:/var/lib/kafka/data"]

  postgres:
    image: postgres:17
    restart: unless-stopped
    environment:
      POSTGRES_DB: superblock
      POSTGRES_USER: superblock
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD}
    healthcheck:
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, superblock, -d, superblock]
      interval: 5s
      retries: 24
    ports: ["127.0.0.1:15432:5432"]
    volumes: ["postgres:/var/lib/postgresql/data"]

  l1:
    <<: *container
    image: superblock/devnet
    build: { context: ., dockerfile: docker/devnet.Dockerfile }
    entrypoint: [anvil]
    command: >-
      --host 0.0.0.0 --port 8545 --quiet --no-request-size-limit --hardfork osaka --slots-in-an-epoch 1 --gas-limit 30000000 --block-base-fee-per-gas 1000000000
      --chain-id 1337 --block-time 2 --order fees
      --state /var/lib/superblock/state.json --state-interval 1 --preserve-historical-states --prune-history 64 --cache-path /var/lib/superblock/cache
    healthcheck:
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/8545"]
      interval: 3s
      retries: 20
    ports: ["127.0.0.1:18545:8545"]
    volumes: ["l1:/var/lib/superblock"]

  rollup-a:
    <<: *container
    image: superblock/devnet
    entrypoint: [anvil]
    command: >-
      --host 0.0.0.0 --port 8545 --quiet --no-request-size-limit --hardfork osaka --slots-in-an-epoch 1 --gas-limit 30000000 --block-base-fee-per-gas 1000000000
      --chain-id 77777 --no-mining --order fifo --disable-pool-balance-checks
      --state /var/lib/superblock/state.json --state-interval 60 --preserve-historical-states --prune-history 64 --cache-path /var/lib/superblock/cache
    healthcheck:
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/8545"]
      interval: 3s
      retries: 20
    ports: ["127.0.0.1:18546:8545"]
    volumes: ["rollup-a:/var/lib/superblock"]

  rollup-b:
    <<: *container
    image: superblock/devnet
    entrypoint: [anvil]
    command: >-
      --host 0.0.0.0 --port 8545 --quiet --no-request-size-limit --hardfork osaka --slots-in-an-epoch 1 --gas-limit 30000000 --block-base-fee-per-gas 1000000000
      --chain-id 88888 --no-mining --order fifo --disable-pool-balance-checks
      --state /var/lib/superblock/state.json --state-interval 60 --preserve-historical-states --prune-history 64 --cache-path /var/lib/superblock/cache
    healthcheck:
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/8545"]
      interval: 3s
      retries: 20
    ports: ["127.0.0.1:18547:8545"]
    volumes: ["rollup-b:/var/lib/superblock"]

  # Puts the contracts on the chains and registers the rollups, then ends.
  contracts:
    <<: *container
    image: superblock/devnet
    restart: "no"
    command:
      - prepare
      - --l1=http://l1:8545
      - --rollup=http://rollup-a:8545
      - --endpoint=http://sequencer-a:8085
      - --rollup=http://rollup-b:8545
      - --endpoint=http://sequencer-b:8086
      - --genesis-hash=0xc0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0
    depends_on:
      l1: { condition: service_healthy }
      rollup-a: { condition: service_healthy }
      rollup-b: { condition: service_healthy }

  # Creates the topics, the services' users and what each may, then ends.
  kafka-users:
    <<: *container
    image: superblock/devnet
    restart: "no"
    command: [kafka-users, --kafka=kafka:9094, --network=compose, --rollup=77777, --rollup=88888]
    environment:
      KAFKA_PASSWORD_ADMIN: ${KAFKA_PASSWORD_ADMIN}
      KAFKA_PASSWORD_SLOT_SERVICE: ${KAFKA_PASSWORD_SLOT_SERVICE}
      KAFKA_PASSWORD_XT_QUEUE_SERVICE: ${KAFKA_PASSWORD_XT_QUEUE_SERVICE}
      KAFKA_PASSWORD_BLOCK_STORE_SERVICE: ${KAFKA_PASSWORD_BLOCK_STORE_SERVICE}
      KAFKA_PASSWORD_SUPERBLOCK_SERVICE: ${KAFKA_PASSWORD_SUPERBLOCK_SERVICE}
      KAFKA_PASSWORD_P2P_GATEWAY: ${KAFKA_PASSWORD_P2P_GATEWAY}
      KAFKA_PASSWORD_SEQUENCER_77777: ${KAFKA_PASSWORD_SEQUENCER_77777}
      KAFKA_PASSWORD_SEQUENCER_88888: ${KAFKA_PASSWORD_SEQUENCER_88888}
    depends_on:
      kafka: { condition: service_healthy }

  slot-service:
    <<: *container
    image: superblock/slot-service
    build: { context: ., args: { SERVICE: slot-service, PORT: "8081" } }
    environment:
      <<: *network
      SUPERBLOCK_IDENTITY_SENDER: slot-service/one
      SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required username="slot-service" password="${KAFKA_PASSWORD_SLOT_SERVICE}";
      SUPERBLOCK_IDENTITY_KEY: "0x93a82facd4a4cca459e5c0bdb8a369f24a0c30647b2ddea8ea88e6790e449b06"
    depends_on: *depends
    ports: ["127.0.0.1:8081:8081"]

  # Takes over when the other one dies.
  slot-service-2:
    <<: *container
    image: superblock/slot-service
    environment:
      <<: *network
      SUPERBLOCK_IDENTITY_SENDER: slot-service/two
      SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required username="slot-service" password="${KAFKA_PASSWORD_SLOT_SERVICE}";
      SUPERBLOCK_IDENTITY_KEY: "0x93a82facd4a4cca459e5c0bdb8a369f24a0c30647b2ddea8ea88e6790e449b06"
    depends_on: *depends

  xt-queue-service:
    <<: *container
    image: superblock/xt-queue-service
    build: { context: ., args: { SERVICE: xt-queue-service, PORT: "8082" } }
    environment:
      <<: [*network, *database]
      SUPERBLOCK_IDENTITY_SENDER: xt-queue-service/one
      SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required username="xt-queue-service" password="${KAFKA_PASSWORD_XT_QUEUE_SERVICE}";
      SUPERBLOCK_IDENTITY_KEY: "0x9e19b186553d91b2a609945418881fea4ef8bf4ffd9db9f57cc8fe4ccbc8a0d5"
    depends_on: *depends
    ports: ["127.0.0.1:8082:8082"]

  block-store-service:
    <<: *container
    image: superblock/block-store-service
    build: { context: ., args: { SERVICE: block-store-service, PORT: "8083" } }
    environment:
      <<: [*network, *database]
      SUPERBLOCK_IDENTITY_SENDER: block-store-service/one
      SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required username="block-store-service" password="${KAFKA_PASSWORD_BLOCK_STORE_SERVICE}";
      SUPERBLOCK_IDENTITY_KEY: "0x1ea13d33520877624623f27c81eb17633d3966f5169d0cbd68fea5c9d05d77fa"
    depends_on: *depends
    ports: ["127.0.0.1:8083:8083"]

  superblock-service:
    <<: *container
    image: superblock/superblock-service
    build: { context: ., args: { SERVICE: superblock-service, PORT: "8084" } }
    environment:
      <<: [*network, *database]
      SUPERBLOCK_IDENTITY_SENDER: superblock-service/one
      SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required username="superblock-service" password="${KAFKA_PASSWORD_SUPERBLOCK_SERVICE}";
      SUPERBLOCK_IDENTITY_KEY: "0x9256cb30c1f2f3c821b5b30a804c5e67a308138e9fc9462fd5ba189698cbf70c"
      SUPERBLOCK_PUBLISHING_KEY: "0xda0acd909e5597d443e8e7e6c472cb32ebdf100b1026609f601c9d9dd07d4097"
    depends_on: *depends
    ports: ["127.0.0.1:8084:8084"]

  sequencer-a:
    <<: *container
    image: superblock/sequencer-service
    build: { context: ., args: { SERVICE: sequencer-service, PORT: "8085" } }
    environment:
      <<: *network
      SUPERBLOCK_IDENTITY_SENDER: sequencer/77777
      SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required username="sequencer-77777" password="${KAFKA_PASSWORD_SEQUENCER_77777}";
      SUPERBLOCK_IDENTITY_KEY: "0xf2554da5ff875b03f9a0dddabc775bcebf68adbcf114222af50648d32a56685d"
      SUPERBLOCK_SEQUENCER_NODE: http://rollup-a:8545
      SUPERBLOCK_SEQUENCER_MAILBOX: "0xb16ae1b7334660a2af32aaf214a4dab1105d1c0a"
      SUPERBLOCK_SEQUENCER_COORDINATORKEY: "0xf5cadcb02cd0601f2da9a47380329aecd3332c515098ec007f0fb010f76cbb68"
      SUPERBLOCK_SEQUENCER_PRECONFIRMATION_SLASHER: *slasher
    depends_on: *depends
    ports: ["127.0.0.1:8085:8085"]

  sequencer-b:
    <<: *container
    image: superblock/sequencer-service
    environment:
      <<: *network
      SERVER_PORT: "8086"
      SUPERBLOCK_IDENTITY_SENDER: sequencer/88888
      SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required username="sequencer-88888" password="${KAFKA_PASSWORD_SEQUENCER_88888}";
      SUPERBLOCK_IDENTITY_KEY: "0xc8d3bb66004322ce0689a40684a94f25fb411708c65471da7fb56809809065d7"
      SUPERBLOCK_SEQUENCER_NODE: http://rollup-b:8545
      SUPERBLOCK_SEQUENCER_MAILBOX: "0xb16ae1b7334660a2af32aaf214a4dab1105d1c0a"
      SUPERBLOCK_SEQUENCER_COORDINATORKEY: "0xb0d9f47f81762d68d46c65a6534258ffbf552d89e1d31ff8104b4e8426a1c828"
      SUPERBLOCK_SEQUENCER_PRECONFIRMATION_SLASHER: *slasher
    depends_on: *depends
    ports: ["127.0.0.1:8086:8086"]

  p2p-gateway:
    <<: *container
    image: superblock/p2p-gateway
    build: { context: ., args: { SERVICE: p2p-gateway, PORT: "8090" } }
    environment:
      <<: [*network, *database]
      SUPERBLOCK_IDENTITY_SENDER: p2p-gateway/one
      SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required username="p2p-gateway" password="${KAFKA_PASSWORD_P2P_GATEWAY}";
      SUPERBLOCK_IDENTITY_KEY: "0xaff14d3a045bcaae00f370832e88a8863422aa94a971e781eea5466f31e9a019"
      GATEWAY_IDENTITYFILE: /var/lib/superblock/identity.key
      GATEWAY_CHAINS_0_ID: "77777"
      GATEWAY_CHAINS_0_SLASHER: *slasher
      GATEWAY_CHAINS_0_GENESIS: "1767225600"
      GATEWAY_CHAINS_0_SIGNERS_0: "0x531894bcec7282979f78e0a542729ca8a8776758"
      GATEWAY_CHAINS_1_ID: "88888"
      GATEWAY_CHAINS_1_SLASHER: *slasher
      GATEWAY_CHAINS_1_GENESIS: "1767225600"
      GATEWAY_CHAINS_1_SIGNERS_0: "0x012e244cabc9746ff840faf5947d76e88e28a439"
    depends_on: *depends
    ports: ["127.0.0.1:8090:8090"]
    volumes: ["p2p-gateway:/var/lib/superblock"]

  # Static files; a browser on this machine asks the services at the ports that are published here.
  console:
    <<: *container
    image: superblock/console
    build: { context: ., args: { SERVICE: console, PORT: "8094" } }
    environment:
      JAVA_TOOL_OPTIONS: -XX:+UseG1GC -XX:TieredStopAtLevel=1 -Xmx96m -XX:+ExitOnOutOfMemoryError
      CONSOLE_NETWORK: compose
      CONSOLE_SLOTSERVICE: http://127.0.0.1:8081
      CONSOLE_XTQUEUESERVICE: http://127.0.0.1:8082
      CONSOLE_BLOCKSTORESERVICE: http://127.0.0.1:8083
      CONSOLE_SUPERBLOCKSERVICE: http://127.0.0.1:8084
      CONSOLE_SEQUENCERS_0_CHAIN: "77777"
      CONSOLE_SEQUENCERS_0_URL: http://127.0.0.1:8085
      CONSOLE_SEQUENCERS_1_CHAIN: "88888"
      CONSOLE_SEQUENCERS_1_URL: http://127.0.0.1:8086
      CONSOLE_GATEWAYS_0_NAME: p2p-gateway
      CONSOLE_GATEWAYS_0_URL: http://127.0.0.1:8090
    ports: ["127.0.0.1:8094:8094"]

  prometheus:
    image: prom/prometheus:v2.55.1
    restart: unless-stopped
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus]
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./deploy/prometheus/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./deploy/prometheus/rules.yml:/etc/prometheus/rules.yml:ro
      - prometheus:/prometheus

  grafana:
    image: grafana/grafana:11.3.0
    restart: unless-stopped
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
    depends_on: [prometheus]
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./docker/grafana/datasource.yml:/etc/grafana/provisioning/datasources/superblock.yml:ro
      - ./docker/grafana/dashboards.yml:/etc/grafana/provisioning/dashboards/superblock.yml:ro
      - ./deploy/grafana:/var/lib/grafana/dashboards:ro

volumes:
  kafka: {}
  postgres: {}
  l1: {}
  rollup-a: {}
  rollup-b: {}
  p2p-gateway: {}
  prometheus: {}
