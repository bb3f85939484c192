package network.superblock.api.block;

/** The offset of the first copied record, and the offset after the last; both 0 without any. */
public record SlotLogExtent(long oldest, long next) {}
