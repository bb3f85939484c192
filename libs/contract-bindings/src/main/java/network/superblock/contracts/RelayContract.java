package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.RELAY;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/**
 * Calls of the demo Relay: any number of hops between two chains, and single halves of a message.
 */
public final class RelayContract {

  private RelayContract() {}

  public static Bytes creation(Address mailbox) {
    return RELAY.creation(mailbox);
  }

  /**
   * Encodes the call of the side that writes the odd hops, the first among them, and reads the even
   * ones.
   */
  public static Bytes lead(ChainId chain, Address peer, Hash32 session, int hops, Bytes data) {
    return RELAY.call("relay", chain, peer, session, (long) hops, true, data);
  }

  /** Encodes the call of the side that reads the odd hops and writes the even ones. */
  public static Bytes follow(ChainId chain, Address peer, Hash32 session, int hops) {
    return RELAY.call("relay", chain, peer, session, (long) hops, false, Bytes.EMPTY);
  }

  /** Writes one message for each label, in order; nobody needs to read them. */
  public static Bytes send(
      ChainId chain, Address peer, Hash32 session, List<Bytes> labels, Bytes data) {
    return RELAY.call("send", chain, peer, session, labels, data);
  }

  /** Reads one message for each label, in this order. */
  public static Bytes receiveAll(ChainId chain, Address peer, Hash32 session, List<Bytes> labels) {
    return RELAY.call("receiveAll", chain, peer, session, labels);
  }
}
