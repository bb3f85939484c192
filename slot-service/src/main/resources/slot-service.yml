server:
  port: 8081
superblock:
  identity:
    sender: slot-service/${HOSTNAME:slot-1}
