package network.superblock.messages;

import static java.util.stream.Collectors.toUnmodifiableMap;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.superblock.protocol.block.BlockLimits;

/** The Kafka topics of the network: what they carry, in how many partitions, how large. */
public enum Topic {
  /** The protocol's total order and the publisher's log, written by the leader alone. */
  SLOT("sbcp.slot", Size.SINGLE, BlockLimits.RECORD_BYTES),
  /** Carries the idle leader's heartbeats, so that they do not wake the readers of the log. */
  HEARTBEAT("sbcp.heartbeat", Size.SINGLE, Size.MIB),
  /** Keyed by the voting chain. */
  VOTE("sbcp.vote", Size.BY_KEY, Size.MIB),
  /** Keyed by the block's chain. */
  BLOCK("sbcp.block", Size.BY_KEY, BlockLimits.RECORD_BYTES),
  /** Verdicts and recovered blocks, which may be as large as any, keyed by the block's chain. */
  BLOCK_VERDICT("sbcp.block-verdict", Size.BY_KEY, BlockLimits.RECORD_BYTES),
  /** Carries offers and withdrawals in one order. One xT with its messages may fill 1 MiB. */
  XT("sbcp.xt", Size.SINGLE, 2 * Size.MIB),
  /** Carries the superblocks' statuses and the rollbacks, in one order. */
  SUPERBLOCK("sbcp.superblock", Size.SINGLE, Size.MIB),
  /** Keyed by the preconfirmed chain. */
  PRECONF_COMMITMENT("preconf.commitment", Size.BY_KEY, Size.MIB),
  /** Keyed by the preconfirmed chain. */
  PRECONF_TXLIST("preconf.txlist", Size.BY_KEY, BlockLimits.RECORD_BYTES);

  private static final Map<String, Topic> BY_NAME =
      Arrays.stream(values()).collect(toUnmodifiableMap(Topic::topicName, topic -> topic));

  private final String topicName;
  private final int defaultPartitions;
  private final int maxMessageBytes;

  Topic(String topicName, int defaultPartitions, int maxMessageBytes) {
    this.topicName = topicName;
    this.defaultPartitions = defaultPartitions;
    this.maxMessageBytes = maxMessageBytes;
  }

  public String topicName() {
    return topicName;
  }

  /** Names the topic for refused records. */
  public String deadLetterTopicName() {
    return topicName + ".dlt";
  }

  /**
   * Returns how many partitions the topic has by default. A totally ordered topic has 1, and no
   * setting may change that.
   */
  public int defaultPartitions() {
    return defaultPartitions;
  }

  public boolean isTotalOrder() {
    return defaultPartitions == Size.SINGLE;
  }

  /**
   * Returns the size of the largest record, for {@code max.message.bytes}, producers and fetches.
   */
  public int maxMessageBytes() {
    return maxMessageBytes;
  }

  /** Says whether writers claim terms here. Readers then drop records with an outdated term. */
  public boolean hasTerms() {
    return switch (this) {
      case SLOT, HEARTBEAT, VOTE, BLOCK -> true;
      case BLOCK_VERDICT, XT, SUPERBLOCK, PRECONF_COMMITMENT, PRECONF_TXLIST -> false;
    };
  }

  public Set<Role> writers() {
    return WriteRights.writersOf(this);
  }

  public Set<Role> readers() {
    return ReadRights.readersOf(this);
  }

  /** Whether a sender of {@code role} may write a message of {@code type} here. */
  public boolean admits(Role role, MessageType type) {
    return WriteRights.of(this, role).contains(type);
  }

  public static Optional<Topic> named(String topicName) {
    return Optional.ofNullable(BY_NAME.get(topicName));
  }

  /** An enum's constants cannot use its own static fields, so these have their own class. */
  private static final class Size {
    static final int SINGLE = 1;
    static final int BY_KEY = 8;
    static final int MIB = 1 << 20;
  }
}
