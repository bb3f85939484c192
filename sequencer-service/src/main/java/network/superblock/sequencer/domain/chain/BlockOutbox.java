package network.superblock.sequencer.domain.chain;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.L2Block;

/**
 * Tracks which blocks have been sent to the block store, and which it has accepted. Unsent blocks
 * with xTs are buffered, as are a few others. The rest are read from the execution client just
 * before they are sent.
 *
 * <p>Invariant: after startup, every block that awaits a verdict is above the last accepted block,
 * and at or below the last sent block.
 *
 * <p>{@link Flow} pauses sending after a rejection (Q9). {@link Probe} and {@link Gap} detect lost
 * blocks, so that they are resent (Q10).
 */
public final class BlockOutbox {

  /**
   * Flow control for sending blocks to the block store. After a rejection, sending pauses until the
   * next slot and then retries one block. It returns to normal when a block is accepted, after a
   * reorg, or on {@link #restartAfter}.
   */
  private sealed interface Flow {

    /** Blocks are sent without pause, up to the limit on blocks that await a verdict. */
    record Streaming() implements Flow {}

    /**
     * The block store rejected a block, so sending is paused until the next slot. Meanwhile, all
     * blocks after the last accepted one count as unsent.
     */
    record Withheld(Rejected verdict) implements Flow {}

    /** Sending is being retried after the block store rejected a block, one block at a time. */
    record Retrying(Rejected verdict) implements Flow {}
  }

  /** Detects a sent block that gets no verdict for a whole slot, and so may have been lost. */
  private sealed interface Probe {

    /** No sent block is being watched for a missing verdict. */
    record Idle() implements Probe {}

    /**
     * The oldest sent block that had no verdict when the slot began. It is resent if it still has
     * none when the next slot begins.
     */
    record Watching(L2Block block) implements Probe {}
  }

  private enum Gap {
    /** The block store is not known to be missing any block that was sent to it. */
    CLOSED,
    /**
     * The block store rejected a block because it had not received that block's parent. When it
     * next accepts a block, all later blocks that await a verdict are resent.
     */
    OPEN
  }

  private final SentHeads history = new SentHeads();

  private BlockRef accepted;
  private BlockRef sent;

  private final TreeMap<BlockNumber, L2Block> awaitingVerdict = new TreeMap<>();

  private final TreeMap<BlockNumber, L2Block> unsent = new TreeMap<>();
  private final Set<BlockRef> rejectedEarlier = new HashSet<>();

  private Flow flow = new Flow.Streaming();
  private Probe probe = new Probe.Idle();
  private Gap gap = Gap.CLOSED;

  /**
   * Blocks with xTs that await resending because the block store rejected them or an ancestor. They
   * are kept here because a block read from the execution client would lack its xT ids.
   */
  private final TreeMap<BlockNumber, L2Block> retained = new TreeMap<>();

  public BlockOutbox(BlockRef head) {
    this.accepted = new BlockRef(new BlockNumber(0), head.hash());
    this.sent = head;
  }

  public SentHeads history() {
    return history;
  }

  public BlockRef sent() {
    return sent;
  }

  public BlockRef accepted() {
    return accepted;
  }

  /** Lists the blocks that are sent and have no verdict yet, in order. */
  public List<L2Block> awaitingVerdict() {
    return List.copyOf(awaitingVerdict.values());
  }

  /** Returns the block if it is still buffered for sending to the block store. */
  public Optional<L2Block> held(BlockRef block) {
    return Stream.of(unsent, awaitingVerdict, retained)
        .flatMap(blocks -> Stream.ofNullable(blocks.get(block.number())))
        .filter(it -> it.ref().equals(block))
        .findFirst();
  }

  /** Returns how many blocks up to the head have not been sent to the block store. */
  public long countUnsent(BlockRef head) {
    return Math.max(0, head.number().value() - sent.number().value());
  }

  public int countAwaitingVerdict() {
    return awaitingVerdict.size();
  }

  /** Returns the block store's rejection that keeps further blocks from being sent, if any. */
  public Optional<Rejected> rejection() {
    return switch (flow) {
      case Flow.Streaming _ -> Optional.empty();
      case Flow.Withheld(var verdict) -> Optional.of(verdict);
      case Flow.Retrying(var verdict) -> Optional.of(verdict);
    };
  }

  /** Records a block that a previous sequencer process sent to the block store. */
  public void inherit(L2Block block) {
    if (history.isForged(block)) {
      return;
    }
    history.inherit(block);
    awaitingVerdict.put(block.number(), block);
  }

  /** Records that the block store rejected a block sent by a previous sequencer process. */
  public void markRejected(BlockRef block) {
    rejectedEarlier.add(block);
  }

  /** Records that the block store accepted this block, whichever sequencer process sent it. */
  public void start(BlockRef block) {
    if (block.number().compareTo(accepted.number()) >= 0) {
      accepted = block;
      awaitingVerdict.headMap(block.number(), true).clear();
    }
  }

  /**
   * Chooses, at startup, the next block to send to the block store. Skips the accepted blocks, and
   * those that an earlier process has already sent unless they were rejected.
   */
  public void join(BlockRef named) {
    start(named);
    sent = accepted;
    for (var next : awaitingVerdict.tailMap(accepted.number(), false).values()) {
      if (next.parentHash().equals(sent.hash()) && !rejectedEarlier.contains(next.ref())) {
        sent = next.ref();
      }
    }
    awaitingVerdict.headMap(accepted.number(), true).clear();
    awaitingVerdict.values().stream()
        .filter(it -> rejectedEarlier.contains(it.ref()))
        .forEach(this::retainForRetry);
    awaitingVerdict.tailMap(sent.number(), false).clear();
    unsent.headMap(sent.number(), true).clear();
  }

  /** Returns whether the block store has accepted the block, or its verdict is pending. */
  public boolean holds(BlockRef block) {
    return block.number().compareTo(accepted.number()) < 0
        || block.equals(accepted)
        || awaitsVerdict(block);
  }

  private boolean awaitsVerdict(BlockRef block) {
    var sent = awaitingVerdict.get(block.number());
    return sent != null && sent.ref().equals(block);
  }

  /**
   * Queues the new head block for sending to the block store, unless sending has already reached
   * its height.
   */
  public void add(L2Block block) {
    unsent.tailMap(block.number(), true).clear();
    retained.tailMap(block.number(), true).clear();
    if (block.number().compareTo(sent.number()) <= 0) {
      return;
    }
    if (!fillsWindow(unsent) || concernsXts(block)) {
      unsent.put(block.number(), block);
    }
  }

  /** Queues a block that was read from the execution client for sending to the block store. */
  public void fill(L2Block block) {
    var withXts = Optional.ofNullable(retained.remove(block.number()));
    unsent.put(block.number(), withXts.filter(it -> it.ref().equals(block.ref())).orElse(block));
  }

  public void forgetUnsent() {
    unsent.clear();
  }

  /**
   * Returns the number of the next block to send to the block store. Empty if all blocks are sent,
   * too many await a verdict, or sending is paused after a rejection.
   */
  public Optional<BlockNumber> next(BlockRef head) {
    return countUnsent(head) > 0 && !isFull()
        ? Optional.of(sent.number().next())
        : Optional.empty();
  }

  private boolean isFull() {
    return switch (flow) {
      case Flow.Streaming _ -> fillsWindow(awaitingVerdict);
      case Flow.Withheld _ -> true;
      case Flow.Retrying _ -> !awaitingVerdict.isEmpty();
    };
  }

  private static boolean fillsWindow(Map<BlockNumber, L2Block> blocks) {
    return blocks.size() >= BlockLimits.WINDOW
        || blocks.values().stream().mapToLong(L2Block::size).sum() >= BlockLimits.WINDOW_BYTES;
  }

  /** Returns whether the xT is in the unsent block with this number. */
  public boolean hasUnsent(BlockNumber number, XtId xt) {
    var block = unsent.getOrDefault(number, retained.get(number));
    return block != null && block.includedXts().contains(xt);
  }

  /** Returns the buffered unsent block, or empty if it must be read from the execution client. */
  public Optional<L2Block> find(BlockNumber number) {
    return Optional.ofNullable(unsent.get(number));
  }

  /**
   * Marks the block as sent to the block store. Returns it labelled with the rollup's number of
   * reorgs so far, which the block's signature covers.
   */
  public L2Block send(L2Block block) {
    var counted = history.send(block);
    sent = block.ref();
    awaitingVerdict.put(sent.number(), counted);
    unsent.remove(sent.number());
    return counted;
  }

  /**
   * Returns the oldest sent block if it has had no verdict for a whole slot, so that the caller can
   * resend it in case it was lost. Call when a slot begins.
   */
  public Optional<L2Block> probe() {
    if (flow instanceof Flow.Withheld(var verdict)) {
      flow = new Flow.Retrying(verdict);
    }
    var first = awaitingVerdict.values().stream().findFirst();
    var overdue = first.filter(block -> probe.equals(new Probe.Watching(block)));
    probe = first.<Probe>map(Probe.Watching::new).orElseGet(Probe.Idle::new);
    return overdue;
  }

  /** Records that the block store lacks the parent of a sent block. */
  void noteGap() {
    gap = Gap.OPEN;
  }

  /**
   * Records that the block store accepted a block. Returns the later blocks to resend, if the store
   * rejected any earlier because it had not received their parent.
   */
  public List<L2Block> accept(BlockRef block) {
    if (!awaitsVerdict(block)) {
      return List.of();
    }
    accepted = block;
    flow = new Flow.Streaming();
    awaitingVerdict.headMap(block.number(), true).clear();
    List<L2Block> again = gap == Gap.OPEN ? List.copyOf(awaitingVerdict.values()) : List.of();
    gap = Gap.CLOSED;
    return again;
  }

  /**
   * Skips resending the blocks up to this one, because the block store has meanwhile accepted this
   * block from an earlier transmission.
   */
  public void skipTo(BlockRef block) {
    if (block.number().compareTo(sent.number()) <= 0 || !history.holds(block)) {
      return;
    }
    accepted = block;
    sent = block;
    flow = new Flow.Streaming();
    awaitingVerdict.clear();
    unsent.headMap(block.number(), true).clear();
    retained.headMap(block.number(), true).clear();
  }

  /**
   * Returns the last accepted block, to which the sequencer falls back when the block store rejects
   * {@code block}. Empty if that block was not awaiting a verdict.
   */
  public Optional<BlockRef> parentOfRejected(BlockRef block) {
    return awaitsVerdict(block) ? Optional.of(accepted) : Optional.empty();
  }

  /**
   * Pauses sending after the block store has rejected a block. The unaccepted blocks are later read
   * from the execution client again, in case an operator has repaired or rewound the client.
   */
  public void withhold(Rejected verdict) {
    awaitingVerdict.values().forEach(this::retainForRetry);
    unsent.values().forEach(this::retainForRetry);
    awaitingVerdict.clear();
    unsent.clear();
    sent = accepted;
    probe = new Probe.Idle();
    flow = new Flow.Withheld(verdict);
  }

  private void retainForRetry(L2Block block) {
    if (concernsXts(block)) {
      retained.put(block.number(), block);
    }
  }

  /** Resumes sending to the block store after {@code block}, and forgets all later blocks. */
  public void restartAfter(BlockRef block) {
    if (!holds(block) || block.number().compareTo(accepted.number()) < 0) {
      accepted = block;
      awaitingVerdict.clear();
    }
    awaitingVerdict.tailMap(block.number(), false).clear();
    unsent.clear();
    retained.clear();
    flow = new Flow.Streaming();
    sent = block;
  }

  /** Handles a reorg: sending to the block store resumes after the common ancestor. */
  public void rewind(BlockRef common) {
    if (common.number().compareTo(accepted.number()) < 0) {
      accepted = common;
    }
    // If only the block store has gone back, it needs these again with the xTs that they give up.
    var later = awaitingVerdict.tailMap(common.number(), false);
    later.values().stream().filter(it -> !it.broken().isEmpty()).forEach(this::retainForRetry);
    later.clear();
    flow = new Flow.Streaming();
    sent = common;
  }

  private static boolean concernsXts(L2Block block) {
    return !block.includedXts().isEmpty() || !block.broken().isEmpty();
  }
}
