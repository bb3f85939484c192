package network.superblock.api.block;

import java.time.Instant;
import network.superblock.ethereum.Bytes;

/** A record in Kafka's own format, with key, value and headers. Its signature is not checked. */
public record CopiedRecord(long offset, Instant at, Bytes record) {}
