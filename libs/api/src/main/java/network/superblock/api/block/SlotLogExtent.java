package network.superblock.api.block;

/**
 * The part of the slot topic of which the block store has a copy.
 *
 * @param oldest the offset of the first copied record; 0 if there is none
 * @param next the offset after the last copied record; 0 if there is none
 */
public record SlotLogExtent(long oldest, long next) {}
