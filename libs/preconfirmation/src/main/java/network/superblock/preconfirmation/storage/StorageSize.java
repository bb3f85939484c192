package network.superblock.preconfirmation.storage;

/**
 * The numbers of entries in a preconfirmation storage.
 *
 * @param txListBytes the size of the stored transaction lists, including a fixed overhead for each
 */
public record StorageSize(long commitments, long txLists, long txListBytes, long pending) {}
