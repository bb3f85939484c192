# The topics, with their writers and readers. A test compares this list with the services.
- name: sbcp.slot
  partitions: 1
  maxMessageBytes: 9437184
  writers: [slot-service]
  readers: [slot-service, xt-queue-service, block-store-service, superblock-service, sequencer, p2p-gateway]
- name: sbcp.heartbeat
  partitions: 1
  maxMessageBytes: 1048576
  writers: [slot-service]
  readers: [slot-service]
- name: sbcp.vote
  partitions: 8
  maxMessageBytes: 1048576
  writers: [sequencer]
  readers: [slot-service, sequencer]
- name: sbcp.mailbox
  partitions: 8
  maxMessageBytes: 1048576
  writers: [sequencer]
  readers: [sequencer]
- name: sbcp.block
  partitions: 8
  maxMessageBytes: 9437184
  writers: [sequencer]
  readers: [block-store-service, sequencer]
- name: sbcp.block-verdict
  partitions: 8
  maxMessageBytes: 9437184
  writers: [block-store-service]
  readers: [slot-service, xt-queue-service, sequencer]
- name: sbcp.xt
  partitions: 1
  maxMessageBytes: 1048576
  writers: [xt-queue-service]
  readers: [slot-service]
- name: sbcp.superblock
  partitions: 1
  maxMessageBytes: 1048576
  writers: [superblock-service]
  readers: [slot-service, xt-queue-service, block-store-service, p2p-gateway]
- name: preconf.commitment
  partitions: 8
  maxMessageBytes: 1048576
  writers: [sequencer, p2p-gateway]
  readers: [p2p-gateway, sequencer]
- name: preconf.txlist
  partitions: 8
  maxMessageBytes: 9437184
  writers: [sequencer, p2p-gateway]
  readers: [p2p-gateway]
