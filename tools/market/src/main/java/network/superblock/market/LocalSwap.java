package network.superblock.market;

import java.time.Instant;
import network.superblock.ethereum.Hash32;

/** An ordinary (non-xT) swap that a local trader has sent to the mempool of rollup B. */
public record LocalSwap(Instant sentAt, Hash32 transaction) {}
