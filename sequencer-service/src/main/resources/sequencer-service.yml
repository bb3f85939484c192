server:
  port: 8085
superblock:
  identity:
    sender: sequencer/${CHAIN_ID:77777}
# The sequencer serves wallets and produces blocks even while Kafka or L1 is down.
management.endpoint.health.group.readiness.include: readinessState,l2
