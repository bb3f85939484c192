package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.ROUTE;

import java.math.BigInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/**
 * Encodes calls of the Route contract, which swaps bridged tokens for local ones, calls an app, and
 * swaps the proceeds back. See docs/apps/routes.md.
 */
public final class RouteContract {

  /** The Route contract's address, which is the same on every rollup of every network. */
  public static final Address ADDRESS = Create2Deployer.addressOf(creation());

  /**
   * The arguments of the Route contract, which swaps the caller's tokens at a reserve contract,
   * calls a target, and swaps the proceeds. All addresses are on the target's rollup. A zero token
   * address means ether, and a zero reserve means no swap.
   *
   * @param minimum of {@code returnToken}, in its smallest unit
   */
  public record Call(
      Address token,
      BigInteger amount,
      Address reserveIn,
      Address target,
      Bytes data,
      Address reserveOut,
      Address returnToken,
      BigInteger minimum) {}

  private RouteContract() {}

  public static Bytes run(Call call) {
    return ROUTE.call("run", call);
  }

  /**
   * Reads the address of a user's executor: the contract that calls apps and receives their
   * payments when that user swaps through the Route contract.
   */
  public static ContractCall<Address> executorOf(Address caller) {
    return ROUTE.query(AbiValues::address, "executorOf", caller);
  }

  static Bytes creation() {
    return ROUTE.creation();
  }
}
