package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.TOKEN_BRIDGE;

import java.math.BigInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;

/** Calls of the token bridge. See docs/apps/bridge.md. */
public final class BridgeContract {

  /**
   * Takes tokens to another rollup, calls a contract there, and brings back what it pays.
   *
   * @param token its address on the caller's rollup
   * @param returnToken its address at its home
   */
  public record Call(
      ChainId chain,
      Address token,
      BigInteger amount,
      Address target,
      Bytes data,
      ChainId returnHome,
      Address returnToken,
      BigInteger minimum,
      Address receiver) {}

  private BridgeContract() {}

  /** Returns the contract's address on every rollup of the network that has this mailbox. */
  public static Address address(Address mailbox) {
    return Create2Deployer.addressOf(creation(mailbox));
  }

  /** Moves the caller's tokens. A token at its home needs an allowance. */
  public static Bytes send(ChainId destination, Address token, BigInteger amount, Address to) {
    return TOKEN_BRIDGE.call("send", destination, token, amount, to);
  }

  public static Bytes sendAndCall(Call call) {
    return TOKEN_BRIDGE.call("sendAndCall", call);
  }

  /** Asks for a wrapper's address, whether or not it exists yet. */
  public static ContractCall<Address> wrapperOf(ChainId home, Address token) {
    return TOKEN_BRIDGE.query(AbiValues::address, "wrapperOf", home, token);
  }

  /** Asks for the account that targets must pay for a sender of that rollup. */
  public static ContractCall<Address> executorOf(ChainId chain, Address sender) {
    return TOKEN_BRIDGE.query(AbiValues::address, "executorOf", chain, sender);
  }

  /** Asks a token's home how much of it backs the wrapper on that rollup. */
  public static ContractCall<BigInteger> locked(ChainId peer, Address token) {
    return TOKEN_BRIDGE.query(AbiValues::integer, "locked", peer, token);
  }

  static Bytes creation(Address mailbox) {
    return TOKEN_BRIDGE.creation(CallRouterContract.address(mailbox));
  }
}
