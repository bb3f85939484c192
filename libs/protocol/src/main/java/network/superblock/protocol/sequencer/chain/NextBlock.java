package network.superblock.protocol.sequencer.chain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import network.superblock.protocol.sequencer.client.ClientCommand.Build;
import network.superblock.protocol.sequencer.client.ClientCommand.Pool;
import network.superblock.protocol.sequencer.client.TopXt;

/** The head, and the block after it as far as trials and votes need it: attributes and draft. */
public final class NextBlock {

  /**
   * A slow trial must not block all later ones: with no draft and this much time left, one runs.
   */
  private static final Duration LONGEST_GUESS = Duration.ofMillis(300);

  private final Duration lead;
  private BlockRef head;
  private Instant timestamp;
  private Optional<BlockAttributes> attributes = Optional.empty();

  /** The block is being built, so no trial runs any more. */
  private boolean isClosed;

  private Optional<Instant> dueSince = Optional.empty();
  private boolean hasMoved;
  private boolean isFull;
  private Duration trialTimePerLeg = Duration.ZERO;
  private Duration headStart = Duration.ZERO;

  /** The xTs that the next block must hold, as far as their legs are known. */
  private final List<TopXt> draft = new ArrayList<>();

  /** Each block is due {@code lead} before its timestamp. */
  public NextBlock(BlockRef head, Instant timestamp, Duration lead) {
    this.head = head;
    this.timestamp = timestamp;
    this.lead = lead;
  }

  public BlockRef head() {
    return head;
  }

  /** Returns the head's timestamp. */
  public Instant timestamp() {
    return timestamp;
  }

  public Optional<BlockAttributes> attributes() {
    return attributes;
  }

  /** Returns the attributes as long as trials may run on them. */
  public Optional<BlockAttributes> open() {
    return attributes.filter(_ -> !isClosed);
  }

  /** Returns when the block is due; empty if it is not planned, or is being built. */
  public Optional<Instant> dueAt() {
    return open().map(planned -> planned.timestamp().minus(lead));
  }

  public Optional<Instant> dueSince() {
    return dueSince;
  }

  /**
   * Returns the planned block's timestamp. Without a plan no trial runs, and the head's is given.
   */
  public Instant earliestTimestamp() {
    return open().map(BlockAttributes::timestamp).orElse(timestamp);
  }

  /** Moves to the client's new head, and discards the planned block and the draft. */
  public void moveTo(BlockRef newHead, Instant newTimestamp) {
    head = newHead;
    timestamp = newTimestamp;
    attributes = Optional.empty();
    isClosed = false;
    dueSince = Optional.empty();
    hasMoved = true;
    isFull = false;
    draft.clear();
  }

  /** Returns whether the head has moved since the last call, and resets that flag. */
  public boolean takeMove() {
    var moved = hasMoved;
    hasMoved = false;
    return moved;
  }

  public void plan(BlockAttributes planned) {
    if (attributes.isEmpty() && planned.parent().equals(head)) {
      attributes = Optional.of(planned);
    }
  }

  /** Says whether these attributes are for the next block, and it is not marked as due yet. */
  public boolean awaits(BlockAttributes block) {
    return block.parent().equals(head) && dueSince.isEmpty();
  }

  public void markDue(BlockAttributes block, Instant now) {
    plan(block);
    dueSince = Optional.of(now);
  }

  /** Ends the trials for this block. */
  public void close() {
    isClosed = true;
  }

  /** Notes how long before its due time a block's building starts. Trials must end before that. */
  public void noteHeadStart(Duration time) {
    headStart = time;
  }

  /** Returns when to build the block, so that it is ready when it is due. */
  public Optional<Instant> buildAt() {
    return dueAt().filter(_ -> headStart.isPositive()).map(due -> due.minus(headStart));
  }

  public List<TopXt> draft() {
    return List.copyOf(draft);
  }

  /** Adds a committed bundle behind the draft. */
  public void commit(List<TopXt> bundle) {
    draft.addAll(bundle);
  }

  public void clearDraft() {
    draft.clear();
  }

  public boolean drafts(XtId xt) {
    return draft.stream().anyMatch(entry -> entry.leg().xt().equals(xt));
  }

  public void noteTrial(Build trial, Duration took) {
    trialTimePerLeg = took.dividedBy(trial.top().size());
  }

  /**
   * Whether there is time for a trial before the next block. The client works on one command at a
   * time, so a trial should end before the block begins.
   */
  public boolean hasTimeFor(Build trial, Instant now) {
    var end = now.plus(trialTimePerLeg.multipliedBy(trial.top().size()));
    return isDueAfter(end.plus(headStart))
        || (draft.isEmpty() && isDueAfter(now.plus(LONGEST_GUESS)));
  }

  /** Notes that the draft leaves no room for the running bundle, which waits for the next block. */
  public void noteFull() {
    isFull = true;
  }

  /** Whether the next block is planned and due after {@code time}. */
  public boolean isDueAfter(Instant time) {
    return dueAt().filter(due -> due.isAfter(time)).isPresent();
  }

  /** Returns the trial for a bundle: the next block with the bundle behind the draft. */
  public Optional<Build> candidateWith(List<TopXt> bundle) {
    var top = new ArrayList<>(draft);
    top.addAll(bundle);
    return open().filter(_ -> !isFull).map(planned -> new Build(planned, top, new Pool.Empty()));
  }
}
