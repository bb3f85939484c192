# What the handbook expects an operator to have, for cluster.sh: Kafka with SCRAM and ACLs, Postgres, and an L1.
# All passwords are public, and nothing is saved. cluster.sh puts the devnet's image in place of DEVNET_IMAGE.
apiVersion: v1
kind: Service
metadata: { name: given }
spec:
  selector: { app: given }
  ports: [{ name: kafka, port: 9093 }, { name: postgres, port: 5432 }, { name: l1, port: 8545 }]
---
apiVersion: v1
kind: Pod
metadata: { name: given, labels: { app: given } }
spec:
  enableServiceLinks: false
  terminationGracePeriodSeconds: 1
  containers:
    - name: kafka
      image: apache/kafka:4.4.0
      resources: { requests: { cpu: 200m } }
      readinessProbe: { tcpSocket: { port: 9093 }, periodSeconds: 3 }
      env:
        - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
        - { name: KAFKA_NODE_ID, value: "1" }
        - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
        - { name: KAFKA_LISTENERS, value: "USERS://:9093,LOCAL://127.0.0.1:9092,CONTROLLER://127.0.0.1:9094" }
        - name: KAFKA_ADVERTISED_LISTENERS
          value: USERS://given.$(NAMESPACE):9093,LOCAL://127.0.0.1:9092
        - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
          value: USERS:SASL_PLAINTEXT,LOCAL:PLAINTEXT,CONTROLLER:PLAINTEXT
        - { name: KAFKA_INTER_BROKER_LISTENER_NAME, value: LOCAL }
        - { name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER }
        - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@127.0.0.1:9094" }
        - { name: KAFKA_SASL_ENABLED_MECHANISMS, value: SCRAM-SHA-512 }
        - name: KAFKA_LISTENER_NAME_USERS_SCRAM___SHA___512_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.scram.ScramLoginModule required;
        - { name: KAFKA_AUTHORIZER_CLASS_NAME, value: org.apache.kafka.metadata.authorizer.StandardAuthorizer }
        - { name: KAFKA_SUPER_USERS, value: "User:admin;User:ANONYMOUS" }
        - { name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1" }
        - { name: KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS, value: "4" }
        - { name: KAFKA_AUTO_CREATE_TOPICS_ENABLE, value: "false" }
        - { name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data }
    - name: postgres
      image: postgres:17
      resources: { requests: { cpu: 200m } }
      readinessProbe: { exec: { command: [pg_isready, --host, 127.0.0.1] }, periodSeconds: 3, timeoutSeconds: 5 }
      env: [{ name: POSTGRES_PASSWORD, value: public }]
    - name: l1
      image: DEVNET_IMAGE
      resources: { requests: { cpu: 50m } }
      command: [anvil, --host=0.0.0.0, --quiet, --chain-id=1337, --block-time=2, --slots-in-an-epoch=1]
      readinessProbe: { tcpSocket: { port: 8545 }, periodSeconds: 3 }
