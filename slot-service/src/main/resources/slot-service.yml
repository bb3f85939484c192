server:
  port: 8081
superblock:
  identity:
    sender: slot-service/${HOSTNAME:slot-1}
# A replica's job is to write the slot topic, so it needs Kafka.
management.endpoint.health.group.readiness.include: readinessState,activities,kafka
