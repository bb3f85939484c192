package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.ROUTE;

import java.math.BigInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/** Calls of the contract that leads from the bridge through reserves. See docs/apps/routes.md. */
public final class RouteContract {

  /** It is the same on every rollup of every network. */
  public static final Address ADDRESS = Create2Deployer.addressOf(creation());

  /**
   * Exchanges the caller's tokens, calls a target, and exchanges what that pays. All addresses are
   * on the target's rollup. The zero address stands for ether, or for no reserve.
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

  /** Asks for the account that targets must pay for this caller. */
  public static ContractCall<Address> executorOf(Address caller) {
    return ROUTE.query(AbiValues::address, "executorOf", caller);
  }

  static Bytes creation() {
    return ROUTE.creation();
  }
}
