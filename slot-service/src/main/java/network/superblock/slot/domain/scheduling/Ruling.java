package network.superblock.slot.domain.scheduling;

import network.superblock.protocol.InstanceId;

/**
 * The operator's decision on a pre-committed instance that neither rollup can ack or pre-abort. See
 * docs/spec/termination.md, T9.
 */
public record Ruling(InstanceId instance, boolean commits) {}
