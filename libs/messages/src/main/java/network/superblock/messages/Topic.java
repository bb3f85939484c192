package network.superblock.messages;

import static java.util.stream.Collectors.toUnmodifiableMap;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.superblock.protocol.block.BlockLimits;

/** The network's Kafka topics, with their partition counts and maximum record sizes. */
public enum Topic {
  /** The totally ordered protocol log. Only the slot-service leader writes to it. */
  SLOT("sbcp.slot", Order.TOTAL, BlockLimits.RECORD_BYTES),
  /** The idle leader's heartbeats, kept separate so they do not wake the slot topic's consumers. */
  HEARTBEAT("sbcp.heartbeat", Order.TOTAL, Size.MIB),
  /** The sequencers' votes, keyed by chain id. */
  VOTE("sbcp.vote", Order.BY_CHAIN, Size.MIB),
  /** The sequencers' blocks, keyed by chain id. */
  BLOCK("sbcp.block", Order.BY_CHAIN, BlockLimits.RECORD_BYTES),
  /** Verdicts, and full blocks returned to recovering sequencers, keyed by chain id. */
  BLOCK_VERDICT("sbcp.block-verdict", Order.BY_CHAIN, BlockLimits.RECORD_BYTES),
  /** The queue's bundle offers and their cancellations, totally ordered. */
  XT("sbcp.xt", Order.TOTAL, 2 * Size.MIB),
  /**
   * Superblock statuses and settlement rollbacks, totally ordered. A rollback carries the settled
   * heads with their mailbox roots, so it can be nearly as large as a record of the slot topic.
   */
  SUPERBLOCK("sbcp.superblock", Order.TOTAL, BlockLimits.RECORD_BYTES),
  /** Preconfirmation commitments, keyed by chain id. */
  PRECONF_COMMITMENT("preconf.commitment", Order.BY_CHAIN, Size.MIB),
  /** The transaction lists of preconfirmed blocks, keyed by chain id. */
  PRECONF_TXLIST("preconf.txlist", Order.BY_CHAIN, BlockLimits.RECORD_BYTES);

  /** The number of partitions of a topic that is keyed by chain, unless the network sets one. */
  public static final int DEFAULT_PARTITIONS = 8;

  private static final Map<String, Topic> BY_NAME =
      Arrays.stream(values()).collect(toUnmodifiableMap(Topic::topicName, topic -> topic));

  private final String topicName;
  private final Order order;
  private final int maxMessageBytes;

  Topic(String topicName, Order order, int maxMessageBytes) {
    this.topicName = topicName;
    this.order = order;
    this.maxMessageBytes = maxMessageBytes;
  }

  public String topicName() {
    return topicName;
  }

  /** Returns the name of the dead-letter topic for rejected records. */
  public String deadLetterTopicName() {
    return topicName + ".dlt";
  }

  /**
   * Returns how many of the topic's partitions the network uses: 1 if the topic is totally ordered,
   * and otherwise the network's setting.
   */
  public int partitions(int ofNetwork) {
    return order == Order.TOTAL ? 1 : ofNetwork;
  }

  /**
   * Returns the size of the largest record, for {@code max.message.bytes}, producers and fetches.
   */
  public int maxMessageBytes() {
    return maxMessageBytes;
  }

  /** Returns whether this topic's records carry a leadership term, used to fence stale writers. */
  public boolean hasTerms() {
    return switch (this) {
      case SLOT, HEARTBEAT, VOTE, BLOCK -> true;
      case BLOCK_VERDICT, XT, SUPERBLOCK, PRECONF_COMMITMENT, PRECONF_TXLIST -> false;
    };
  }

  public Set<Role> writers() {
    return WritePermissions.writersOf(this);
  }

  public Set<Role> readers() {
    return ReadPermissions.readersOf(this);
  }

  /** Returns whether {@code role} may write messages of {@code type} to this topic. */
  public boolean admits(Role role, MessageType type) {
    return WritePermissions.of(this, role).contains(type);
  }

  public static Optional<Topic> named(String topicName) {
    return Optional.ofNullable(BY_NAME.get(topicName));
  }

  private enum Order {
    TOTAL,
    BY_CHAIN
  }

  /** Holds size constants, because enum constants cannot use their own enum's static fields. */
  private static final class Size {

    static final int MIB = 1 << 20;
  }
}
