# The sequencers of an OP Stack rollup with three members under op-conductor: see docs/rollups/op-stack.md.
network:
  id: example-mainnet
  genesis: "2026-06-01T00:00:11Z"
  genesisHash: "0x3333333333333333333333333333333333333333333333333333333333333333"
l1:
  chainId: 1
  registry: "0x1000000000000000000000000000000000000001"
  settlement: "0x1000000000000000000000000000000000000002"
  deployedAt: 23456789
kafka: { bootstrapServers: "kafka.example.org:9093", protocol: SASL_SSL }
rollups:
  "902":
    mailbox: "0x2000000000000000000000000000000000000001"
    # Each pod puts its number in place of ${POD_INDEX}, also in the Secret's sequencer-902.node-url.
    engine: http://op-reth-${POD_INDEX}.op-reth:8551
    # op-node number 0 gets --l2=http://<fullname>-sequencer-902-0:8551. Without op-conductor there is one member.
    opStack: { members: 3 }
defaults: { enabled: false, image: { registry: registry.example.org } }
services:
  sequencer:
    enabled: true
    config:
      superblock:
        sequencer:
          publisher: https://superblock.example.org
          block-time: 2s
          op-stack:
            op-node: http://op-node-${POD_INDEX}.op-node:9545
            conductor: http://op-conductor-${POD_INDEX}.op-conductor:8547
networkPolicy:
  opNodes:
    - podSelector: { matchLabels: { app.kubernetes.io/name: op-node } }
    - podSelector: { matchLabels: { app.kubernetes.io/name: op-batcher } } # it sends its throttle to the same port
ingress:
  enabled: true
  hosts: [{ host: rpc.other-team.example, service: sequencer-902 }]
  tls: [{ hosts: [rpc.other-team.example], secretName: rpc-tls }]
