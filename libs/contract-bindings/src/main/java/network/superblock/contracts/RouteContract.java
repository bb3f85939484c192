package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.ROUTE;

import java.math.BigInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/** Calls of Route, which swaps bridged tokens before and after a call. See docs/apps/routes.md. */
public final class RouteContract {

  /** The Route contract's address, which is the same on every rollup of every network. */
  public static final Address ADDRESS = Create2Deployer.addressOf(creation());

  /**
   * Exchanges the caller's tokens, calls a target, and exchanges the proceeds. All addresses are on
   * the target's rollup. The zero address stands for ether, or for no reserve.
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

  /** Reads the executor contract that makes calls and receives payments for this caller. */
  public static ContractCall<Address> executorOf(Address caller) {
    return ROUTE.query(AbiValues::address, "executorOf", caller);
  }

  static Bytes creation() {
    return ROUTE.creation();
  }
}
