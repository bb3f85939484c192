package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.BRIDGE;
import static network.superblock.contracts.ContractArtifact.TOKEN;

import java.math.BigInteger;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/** Calls of the demo bridge, which sits at the same address on every chain, and of its token. */
public final class BridgeContract {

  private BridgeContract() {}

  /**
   * Creates the bridge, which creates its token.
   *
   * @param holders each starts with {@code amount} of the chain's token, in its smallest unit
   */
  public static Bytes creation(Address mailbox, List<Address> holders, BigInteger amount) {
    return BRIDGE.creation(mailbox, holders, amount);
  }

  /** Burns the caller's tokens and reads the other chain's acknowledgement. */
  public static Bytes send(ChainId destination, Address to, BigInteger amount, Hash32 session) {
    return BRIDGE.call("send", destination, to, amount, session);
  }

  /** Mints what the source chain burnt in this session, and acknowledges it. */
  public static Bytes receiveTokens(ChainId source, Hash32 session) {
    return BRIDGE.call("receiveTokens", source, session);
  }

  /** Calls the token. */
  public static ContractCall<BigInteger> balanceOf(Address account) {
    return TOKEN.query(AbiValues::integer, "balanceOf", account);
  }

  /** Calls the token. */
  public static ContractCall<BigInteger> totalSupply() {
    return TOKEN.query(AbiValues::integer, "totalSupply");
  }

  /** Moves the caller's tokens to an account on the same chain. */
  public static Bytes transfer(Address to, BigInteger amount) {
    return TOKEN.call("transfer", to, amount);
  }
}
