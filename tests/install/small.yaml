# These values fit the network onto one small node. slot-service keeps two replicas, because the test deletes one.
defaults:
  replicas: 1
  optimizingCompiler: false
  resources: { requests: { cpu: 50m, memory: 384Mi } }
services: { slot-service: { replicas: 2 } }
geth: { resources: { requests: { cpu: 50m, memory: 256Mi } } }
