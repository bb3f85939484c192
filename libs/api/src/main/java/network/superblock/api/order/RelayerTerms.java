package network.superblock.api.order;

import java.util.List;
import network.superblock.ethereum.Address;

/**
 * What a client needs before it signs.
 *
 * @param address gets the fees, and so is the {@code relayer} of an order
 * @param orders the spender of the permit
 * @param senders sign the xTs and pay their gas
 */
public record RelayerTerms(
    Address address,
    Address orders,
    List<Long> chains,
    List<TokenFee> fees,
    boolean otherTokensFree,
    List<Address> senders) {

  /** The fee is a decimal string, in the token's smallest unit. */
  public record TokenFee(long chainId, Address token, String fee) {}
}
