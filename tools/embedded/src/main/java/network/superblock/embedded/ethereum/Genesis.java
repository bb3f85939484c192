package network.superblock.embedded.ethereum;

import java.time.Instant;
import java.util.Optional;
import network.superblock.contracts.RollupGenesis;

/**
 * Describes block 0. It also funds the accounts of the well-known test mnemonic.
 *
 * @param timestamp in whole seconds; if empty, the time of the node's first start
 */
public record Genesis(long chainId, Optional<Instant> timestamp) {
  static final String MNEMONIC = "test test test test test test test test test test test junk";
  static final int ACCOUNTS = 20;
  static final long ETHER_EACH = 1_000_000;
  public static final long BASE_FEE = RollupGenesis.BASE_FEE;
  public static final long GAS_LIMIT = RollupGenesis.GAS_LIMIT;

  public Genesis {
    if (chainId <= 0) {
      throw new IllegalArgumentException("chain ID must be positive: " + chainId);
    }
  }

  public static Genesis of(long chainId) {
    return new Genesis(chainId, Optional.empty());
  }

  public Genesis at(Instant time) {
    return new Genesis(chainId, Optional.of(time));
  }
}
