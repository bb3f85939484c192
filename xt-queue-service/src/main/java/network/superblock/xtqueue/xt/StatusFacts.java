package network.superblock.xtqueue.xt;

import java.util.Set;
import java.util.SortedMap;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.BlockRef;
import network.superblock.protocol.queue.XtStatus;
import network.superblock.protocol.queue.XtStatus.Blocks;
import network.superblock.xtqueue.xt.XtReport.StatusReport;
import org.jspecify.annotations.Nullable;

/**
 * A status as a row of plain facts, as tables and JSON have it; what the status does not speak of
 * is null.
 *
 * @param name an API fact
 */
public record StatusFacts(
    String name,
    @Nullable Integer attempts,
    @Nullable Slot slot,
    @Nullable SequenceNumber sequence,
    @Nullable SuperblockNumber superblock,
    @Nullable Hash32 l1Transaction) {

  private static final Set<String> ENDS =
      Set.of("FINALIZED", "ABORTED", "EXHAUSTED", "EXPIRED", "WITHDRAWN");
  private static final Set<String> UNDECIDED = Set.of("QUEUED", "WITHDRAWING", "STARTED");
  private static final Set<String> DECIDED =
      Set.of("COMMITTED", "INCLUDED", "SETTLED", "PUBLISHED", "FINALIZED");

  public static String nameOf(XtStatus status) {
    return of(status).name();
  }

  public static StatusFacts of(XtStatus status) {
    return switch (status) {
      case XtStatus.Queued s -> tried("QUEUED", s.attempts());
      case XtStatus.Withdrawing s -> tried("WITHDRAWING", s.attempts());
      case XtStatus.Started s -> ran("STARTED", s.attempts(), s.instance());
      case XtStatus.Committed s -> ran("COMMITTED", null, s.blocks().instance());
      case XtStatus.Included s -> ran("INCLUDED", null, s.blocks().instance());
      case XtStatus.Settled s -> settled("SETTLED", s.blocks(), s.superblock(), null);
      case XtStatus.Published s ->
          settled("PUBLISHED", s.blocks(), s.superblock(), s.l1Transaction());
      case XtStatus.Finalized s ->
          settled("FINALIZED", s.blocks(), s.superblock(), s.l1Transaction());
      case XtStatus.Aborted _ -> ended("ABORTED");
      case XtStatus.Exhausted s -> tried("EXHAUSTED", s.attempts());
      case XtStatus.Expired _ -> ended("EXPIRED");
      case XtStatus.Withdrawn _ -> ended("WITHDRAWN");
    };
  }

  private static StatusFacts tried(String name, int attempts) {
    return new StatusFacts(name, attempts, null, null, null, null);
  }

  private static StatusFacts ran(String name, @Nullable Integer attempts, InstanceId instance) {
    return new StatusFacts(name, attempts, instance.slot(), instance.sequence(), null, null);
  }

  private static StatusFacts settled(
      String name, Blocks blocks, SuperblockNumber superblock, @Nullable Hash32 l1Transaction) {
    var instance = blocks.instance();
    return new StatusFacts(
        name, null, instance.slot(), instance.sequence(), superblock, l1Transaction);
  }

  private static StatusFacts ended(String name) {
    return new StatusFacts(name, null, null, null, null, null);
  }

  /**
   * The status that these facts came from.
   *
   * @param reason of an abort
   * @param blocks the accepted blocks that are known to hold the xT
   * @throws IllegalStateException if a fact of the status is missing
   */
  public XtStatus toStatus(@Nullable Reason reason, SortedMap<ChainId, BlockRef> blocks) {
    return switch (name) {
      case "QUEUED" -> new XtStatus.Queued(known(attempts));
      case "WITHDRAWING" -> new XtStatus.Withdrawing(known(attempts));
      case "STARTED" -> new XtStatus.Started(known(attempts), instance());
      case "COMMITTED" -> new XtStatus.Committed(new Blocks(instance(), blocks));
      case "INCLUDED" -> new XtStatus.Included(new Blocks(instance(), blocks));
      case "SETTLED" -> new XtStatus.Settled(new Blocks(instance(), blocks), known(superblock));
      case "PUBLISHED" ->
          new XtStatus.Published(
              new Blocks(instance(), blocks), known(superblock), known(l1Transaction));
      case "FINALIZED" ->
          new XtStatus.Finalized(
              new Blocks(instance(), blocks), known(superblock), known(l1Transaction));
      case "ABORTED" -> new XtStatus.Aborted(known(reason).toAbortReason());
      case "EXHAUSTED" -> new XtStatus.Exhausted(known(attempts));
      case "EXPIRED" -> new XtStatus.Expired();
      case "WITHDRAWN" -> new XtStatus.Withdrawn();
      default -> throw new IllegalStateException("no status is named " + name);
    };
  }

  private InstanceId instance() {
    return new InstanceId(known(slot), known(sequence));
  }

  private <T> T known(@Nullable T fact) {
    if (fact == null) throw new IllegalStateException("a fact of " + name + " is missing");
    return fact;
  }

  /** Takes the number of attempts and the instance from another status. */
  public StatusFacts withRunOf(XtStatus other) {
    var run = of(other);
    return new StatusFacts(name, run.attempts, run.slot, run.sequence, superblock, l1Transaction);
  }

  /** For users. */
  public StatusReport report() {
    return new StatusReport(
        name,
        ENDS.contains(name),
        attempts,
        slot == null ? null : slot.value(),
        sequence == null ? null : sequence.value(),
        superblock == null ? null : superblock.value(),
        l1Transaction == null ? null : l1Transaction.bytes());
  }

  /** Whether a status has this name. */
  public static boolean isName(String name) {
    return ENDS.contains(name) || DECIDED.contains(name) || UNDECIDED.contains(name);
  }

  /** Whether an xT of this status is decided 1, so that its body is public. */
  public static boolean isDecided(String name) {
    return DECIDED.contains(name);
  }
}
