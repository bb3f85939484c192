server:
  port: 8090
superblock:
  http:
    # A list of 2 MiB is twice as long in hex.
    max-body: 5MB
management:
  endpoint:
    health:
      group:
        readiness:
          include: readinessState,activities,postgres,preconfirmation
