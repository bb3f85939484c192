package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.RELAY;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/** Encodes calls of the demo contract Relay, which writes and reads mailbox messages. */
public final class RelayContract {

  private RelayContract() {}

  public static Bytes creation(Address mailbox) {
    return RELAY.creation(mailbox);
  }

  /** Encodes the demo call that starts a ping-pong of mailbox messages with another rollup. */
  public static Bytes lead(ChainId chain, Address peer, Hash32 session, int hops, Bytes data) {
    return RELAY.call("relay", chain, peer, session, (long) hops, true, data);
  }

  /** Encodes a demo call that waits for another rollup's mailbox message, and then replies. */
  public static Bytes follow(ChainId chain, Address peer, Hash32 session, int hops) {
    return RELAY.call("relay", chain, peer, session, (long) hops, false, Bytes.EMPTY);
  }

  /** Encodes a demo call that only writes mailbox messages, one for each given message label. */
  public static Bytes send(
      ChainId chain, Address peer, Hash32 session, List<Bytes> labels, Bytes data) {
    return RELAY.call("send", chain, peer, session, labels, data);
  }

  /** Encodes a demo call that reads one mailbox message per label, in the given order. */
  public static Bytes receiveAll(ChainId chain, Address peer, Hash32 session, List<Bytes> labels) {
    return RELAY.call("receiveAll", chain, peer, session, labels);
  }
}
