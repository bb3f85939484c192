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
 * Tracks which blocks are sent and accepted. It buffers a few unsent blocks, and all that contain
 * xTs. Other blocks are read from the execution client just before they are sent.
 *
 * <p>Invariant: once the rollup has joined, {@code awaitingVerdict} contains only blocks above
 * {@code accepted} and up to {@code sent}. Before that it collects the blocks of earlier processes.
 *
 * <p>{@link Flow} limits how many blocks may be sent (Q9). {@link Probe} and {@link Gap} detect and
 * repair the loss of a sent block (Q10) in any flow state.
 */
public final class BlockOutbox {

  /**
   * Flow control for sending blocks to the block store. A rejection pauses sending until a retry in
   * the next slot. An accepted block, a rewind or {@link #restartAfter} resumes it.
   */
  private sealed interface Flow {

    /** Blocks are sent without pause, up to the limit on blocks that await a verdict. */
    record Streaming() implements Flow {}

    /**
     * The block store rejected a block, so no block is sent until the retry in the next slot.
     * Invariant: {@code sent} equals {@code accepted}, and no block awaits a verdict.
     */
    record Withheld(Rejected verdict) implements Flow {}

    /** Retrying after the block store's rejection, with at most one block awaiting a verdict. */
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
    /** The block store has reported no missing parent since it last accepted a sent block. */
    CLOSED,
    /**
     * The block store rejected a block because it lacked the parent. Once it accepts a block again,
     * all later blocks that await a verdict are resent.
     */
    OPEN
  }

  private final SentHeads history = new SentHeads();

  private BlockRef accepted;
  private BlockRef sent;

  /** These blocks are sent and have no verdict yet. */
  private final TreeMap<BlockNumber, L2Block> awaitingVerdict = new TreeMap<>();

  private final TreeMap<BlockNumber, L2Block> unsent = new TreeMap<>();
  private final Set<BlockRef> rejectedEarlier = new HashSet<>();

  private Flow flow = new Flow.Streaming();
  private Probe probe = new Probe.Idle();
  private Gap gap = Gap.CLOSED;

  /**
   * Blocks with xTs that must be resent because the block store rejected them or an ancestor. They
   * are cached because the execution client does not know their xT ids, and are resent only if
   * still canonical.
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
   * Chooses where sending resumes at startup: after the block store's last accepted block, and
   * after any unrejected descendants that an earlier process has sent.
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

  /** Queues the new head block for the block store, unless a block at its height was sent. */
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

  /** Marks the block as sent to the block store, and returns it with the reorg count set. */
  public L2Block send(L2Block block) {
    var counted = history.send(block);
    sent = block.ref();
    awaitingVerdict.put(sent.number(), counted);
    unsent.remove(sent.number());
    return counted;
  }

  /**
   * Returns the oldest block without a verdict if it has waited a whole slot and may be lost. Call
   * when a slot begins. Only this block is resent, because the block store may just be down.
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
   * Records that the block store accepted a block. If the store had reported a missing parent,
   * returns the later blocks, which must be resent.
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
   * Cancels the resending of blocks up to this one, because the block store has accepted the copy
   * that was sent earlier.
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
   * Returns the last accepted block; empty if the rejected block was not awaiting a verdict.
   * Verdicts arrive in order, so the blocks between the two were rejected too.
   */
  public Optional<BlockRef> parentOfRejected(BlockRef block) {
    return awaitsVerdict(block) ? Optional.of(accepted) : Optional.empty();
  }

  /**
   * Pauses sending at the block that the block store rejected. Blocks from there on are read from
   * the execution client again, so they get fresh receipts and proofs, and an operator may rewind
   * the client meanwhile.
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

  /** Discards the sent blocks above {@code common}, so that those heights are sent again. */
  public void rewind(BlockRef common) {
    if (common.number().compareTo(accepted.number()) < 0) {
      accepted = common;
    }
    awaitingVerdict.tailMap(common.number(), false).clear();
    flow = new Flow.Streaming();
    sent = common;
  }

  private static boolean concernsXts(L2Block block) {
    return !block.includedXts().isEmpty() || !block.broken().isEmpty();
  }
}
