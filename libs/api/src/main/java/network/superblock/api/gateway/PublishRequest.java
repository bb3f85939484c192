package network.superblock.api.gateway;

import org.jspecify.annotations.Nullable;

/**
 * A signed preconfirmation, its transaction list, or both, to gossip to the chain's peers.
 *
 * @param commitment the SSZ-encoded {@code SignedCommitment}, in hex; absent to publish only a list
 * @param txList the compressed transaction list, in hex; absent to publish only a commitment
 */
public record PublishRequest(@Nullable String commitment, @Nullable String txList) {}
