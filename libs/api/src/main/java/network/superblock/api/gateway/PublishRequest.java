package network.superblock.api.gateway;

import org.jspecify.annotations.Nullable;

/** Holds a commitment, its list, or both, in hex. */
public record PublishRequest(@Nullable String commitment, @Nullable String txList) {}
