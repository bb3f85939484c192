package network.superblock.preconfirmation.storage;

/**
 * The size of a storage.
 *
 * @param txListBytes counted as against {@code SdkConfig.Caches.txListBytes}
 */
public record StorageSize(long commitments, long txLists, long txListBytes, long pending) {}
