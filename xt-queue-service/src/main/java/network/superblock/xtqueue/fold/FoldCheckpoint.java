package network.superblock.xtqueue.fold;

/** Where a replica finds the fold when it begins to lead. */
public record FoldCheckpoint(Epoch epoch, Position position, OpenSlot slot) {}
