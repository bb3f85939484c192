package network.superblock.protocol.message.vote;

/**
 * Says which version of a mailbox message this is. See docs/protocol.md, "Revised messages".
 *
 * @param round how many versions came before it
 * @param depth a Lamport timestamp: it is higher than that of each message that the leg read before
 *     it wrote this one
 */
public record MessageVersion(int round, int depth) {

  /** A request behind a counter changes once, and a request behind its answer once more. */
  public static final int MAX_ROUND = 2;

  /** The longest honest chain has 32 messages for each of 32 rollups. */
  public static final int MAX_DEPTH = 65_535;

  /** The first version of a message that follows no other. */
  public static final MessageVersion FIRST = new MessageVersion(0, 0);

  public MessageVersion {
    if (round < 0 || round > MAX_ROUND) {
      throw new IllegalArgumentException("a message's round is 0 to " + MAX_ROUND);
    }
    if (depth < 0 || depth > MAX_DEPTH) {
      throw new IllegalArgumentException("a message's depth is 0 to " + MAX_DEPTH);
    }
  }
}
