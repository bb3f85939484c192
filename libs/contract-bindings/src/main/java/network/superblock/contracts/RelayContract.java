package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.RELAY;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/**
 * Calls of the demo contract Relay: message hops between two chains, or unpaired reads and writes.
 */
public final class RelayContract {

  private RelayContract() {}

  public static Bytes creation(Address mailbox) {
    return RELAY.creation(mailbox);
  }

  /** Encodes the leader's call, which writes messages 1, 3, 5 and so on, and reads the others. */
  public static Bytes lead(ChainId chain, Address peer, Hash32 session, int hops, Bytes data) {
    return RELAY.call("relay", chain, peer, session, (long) hops, true, data);
  }

  /** Encodes the follower's call, which reads messages 1, 3, 5 and so on, and writes the others. */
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
