package network.superblock.api.network;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;

/**
 * The liquidity reserves that the network's operator has chosen to list.
 *
 * @param reserves those whose rollup has responded, by chain ID and then in the operator's order
 */
public record ReserveList(List<ReserveReport> reserves) {

  /**
   * A contract that exchanges one of the bridge's wrappers and one local token 1:1, less a fee.
   *
   * @param chainId the rollup that has the reserve and both tokens
   * @param address the reserve contract
   * @param wrapper the wrapper of another rollup's token
   * @param local the local token; the zero address for ether
   * @param funder the only account that can withdraw the liquidity
   * @param fee in millionths of the input, so 500 is 0.05 %
   * @param stock the liquidity, which may be a few seconds old
   */
  public record ReserveReport(
      ChainId chainId,
      Address address,
      Address wrapper,
      Address local,
      Address funder,
      long fee,
      ReserveStock stock) {}

  /**
   * The most that a reserve can pay out of each token, in the token's smallest unit.
   *
   * @param wrapper its balance of the wrapper, in decimal
   * @param local its balance of the local token, in decimal
   */
  public record ReserveStock(String wrapper, String local) {}
}
