server:
  port: 8090
superblock:
  http:
    # A request must fit a 2 MiB transaction list, which is twice as long in hex.
    max-body: 5MB
management:
  endpoint:
    health:
      group:
        readiness:
          include: readinessState,activities,postgres,preconfirmation
