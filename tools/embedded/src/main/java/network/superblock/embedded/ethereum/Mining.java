package network.superblock.embedded.ethereum;

import java.time.Duration;

public sealed interface Mining {

  /** Mines a block only on {@code evm_mine}. */
  record OnDemand() implements Mining {}

  /** Mines one block for each transaction, as soon as it arrives. */
  record EveryTransaction() implements Mining {}

  /** Mines blocks at a fixed interval, with or without transactions. */
  record Every(Duration interval) implements Mining {

    public Every {
      if (interval.toMillis() <= 0) {
        throw new IllegalArgumentException("the block interval must be at least 1 ms: " + interval);
      }
    }
  }
}
