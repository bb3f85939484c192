package network.superblock.protocol.mailbox;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiReader;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;

/** An event that the Mailbox contract logs. See docs/spec/mailbox.md, "The mailbox". */
public sealed interface MailboxEvent permits MailboxAccess, MailboxEvent.Begun, MailboxEvent.Ended {

  Hash32 WRITTEN = messageTopic("MessageWritten");
  Hash32 BEGUN = topic("XtBegun(bytes32,uint256[])");
  Hash32 ENDED = topic("XtsEnded()");
  Hash32 CONSUMED = messageTopic("MessageConsumed");

  /**
   * The coordinator has called the mailbox's {@code begin} to start an xT's leg.
   *
   * @param partners the xT's other rollups. The call hashes the xT's id into the inbox and outbox
   *     roots for each of them
   */
  record Begun(XtId xt, SortedSet<ChainId> partners) implements MailboxEvent {

    public Begun {
      partners = Collections.unmodifiableSortedSet(new TreeSet<>(partners));
    }

    /** Returns the event that {@code chain}'s mailbox must emit when the given xT begins. */
    public static Begun of(XtRequest xt, ChainId chain) {
      var partners = new TreeSet<>(xt.chains());
      partners.remove(chain);
      return new Begun(xt.id(), partners);
    }

    /** Encodes this event as a log entry; the inverse of {@link MailboxEvent#read}. */
    public ContractLog toLog(Address mailbox) {
      var data = AbiWord.of(AbiWord.SIZE).bytes().concat(AbiWord.of(partners.size()).bytes());
      for (var partner : partners) {
        data = data.concat(AbiWord.of(partner).bytes());
      }
      return new ContractLog(mailbox, List.of(BEGUN, xt.hash()), data);
    }
  }

  /** The coordinator has closed the mailbox after the block's last xT. */
  record Ended() implements MailboxEvent {}

  /** Lists the other chains for which this mailbox event changed an inbox or outbox root. */
  default Set<ChainId> peers() {
    return switch (this) {
      case Begun(_, var partners) -> partners;
      case Ended _ -> Set.of();
      case MailboxAccess access -> Set.of(access.peer());
    };
  }

  /** Returns a short description of the mailbox event, for use inside a sentence. */
  default String text() {
    return switch (this) {
      case Begun(var xt, _) -> "the begin of xT " + xt;
      case Ended _ -> "the end of the xTs";
      case MailboxAccess.Written(var message) -> "the write of " + message.header().text();
      case MailboxAccess.Consumed(var message) -> "the read of " + message.header().text();
    };
  }

  /**
   * Reads a log entry of the mailbox on {@code chain}; empty for other events.
   *
   * @throws MalformedAbiException if it is not what the contract logs
   */
  static Optional<MailboxEvent> read(ChainId chain, List<Hash32> topics, Bytes data)
      throws MalformedAbiException {
    if (topics.isEmpty()) {
      return Optional.empty();
    }
    var kind = topics.getFirst();
    if (kind.equals(WRITTEN)) {
      return Optional.of(new MailboxAccess.Written(sent(chain, topics, data)));
    }
    if (kind.equals(BEGUN)) {
      requireSize(topics, 2);
      var partners = new TreeSet<>(new AbiReader(data).chains(0));
      return Optional.of(new Begun(new XtId(topics.get(1)), partners));
    }
    if (kind.equals(ENDED)) {
      return Optional.of(new Ended());
    }
    if (kind.equals(CONSUMED)) {
      return Optional.of(new MailboxAccess.Consumed(received(chain, topics, data)));
    }
    return Optional.empty();
  }

  /** Decodes the peer chain of a {@code RootsReset} log; empty for other logs or an invalid id. */
  static Optional<ChainId> resetPeer(List<Hash32> topics) {
    if (topics.size() != 2 || !topics.getFirst().equals(MailboxLayout.ROOTS_RESET)) {
      return Optional.empty();
    }
    try {
      return Optional.of(AbiReader.chain(topics.get(1)));
    } catch (MalformedAbiException _) {
      return Optional.empty();
    }
  }

  private static MailboxMessage sent(ChainId source, List<Hash32> topics, Bytes data)
      throws MalformedAbiException {
    requireSize(topics, 4);
    var destination = AbiReader.chain(topics.get(2));
    var sender = AbiReader.address(topics.get(3));
    var rest = new AbiReader(data);
    var header =
        new MailboxHeader(
            source, destination, sender, rest.address(0), rest.word(1), rest.bytes(2));
    return keyed(topics.get(1), new MailboxMessage(header, rest.bytes(3)));
  }

  private static MailboxMessage received(ChainId destination, List<Hash32> topics, Bytes data)
      throws MalformedAbiException {
    requireSize(topics, 4);
    var source = AbiReader.chain(topics.get(2));
    var receiver = AbiReader.address(topics.get(3));
    var rest = new AbiReader(data);
    var header =
        new MailboxHeader(
            source, destination, rest.address(0), receiver, rest.word(1), rest.bytes(2));
    return keyed(topics.get(1), new MailboxMessage(header, rest.bytes(3)));
  }

  private static void requireSize(List<Hash32> topics, int size) throws MalformedAbiException {
    if (topics.size() != size) {
      throw new MalformedAbiException("a log entry has " + topics.size() + " topics, not " + size);
    }
  }

  private static MailboxMessage keyed(Hash32 key, MailboxMessage message)
      throws MalformedAbiException {
    if (!MailboxKey.of(message.header()).hash().equals(key)) {
      throw new MalformedAbiException("a message is logged under the key " + key);
    }
    return message;
  }

  private static Hash32 messageTopic(String name) {
    return topic(name + "(bytes32,uint256,address,address,uint256,bytes,bytes)");
  }

  private static Hash32 topic(String signature) {
    return Keccak256.hash(Bytes.of(signature.getBytes(US_ASCII)));
  }
}
