server:
  port: 8095
superblock:
  http:
    max-body: 64KB
