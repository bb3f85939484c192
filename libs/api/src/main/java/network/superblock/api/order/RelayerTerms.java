package network.superblock.api.order;

import java.util.List;
import network.superblock.ethereum.Address;

/**
 * The relayer's terms, which an app needs before its user signs an order.
 *
 * @param address gets the fees, and so must be the {@code relayer} of an order
 * @param orders the newest of the {@code spenders}
 * @param spenders every version of the contract {@code Orders} that the relayer serves where it is
 *     deployed, oldest first
 * @param chains the chain IDs of the rollups on which the relayer pays for gas
 * @param fees the tokens in which it takes its fee, besides ether
 * @param otherTokensFree whether it relays orders in other tokens without a fee; if not, it refuses
 *     them
 * @param senders the accounts that sign its xTs and refunds, and pay their gas
 */
public record RelayerTerms(
    Address address,
    Address orders,
    List<Address> spenders,
    List<Long> chains,
    List<TokenFee> fees,
    boolean otherTokensFree,
    List<Address> senders) {

  /**
   * The rate at which the relayer charges for gas in one token.
   *
   * @param chainId the rollup that holds the token
   * @param perEther what it takes for gas worth one ether, in the token's smallest unit, in decimal
   */
  public record TokenFee(long chainId, Address token, String perEther) {}
}
