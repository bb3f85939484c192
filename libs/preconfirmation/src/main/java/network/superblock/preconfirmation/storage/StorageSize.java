package network.superblock.preconfirmation.storage;

/**
 * The current usage of a preconfirmation storage.
 *
 * @param txListBytes the bytes counted towards {@code SdkConfig.Caches.txListBytes}
 */
public record StorageSize(long commitments, long txLists, long txListBytes, long pending) {}
