package network.superblock.slot.domain;

import static java.util.Objects.requireNonNull;

import java.util.TreeMap;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.PreCommit;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.slot.domain.SlotState.Free;
import network.superblock.slot.domain.SlotState.InSlot;
import network.superblock.slot.domain.SlotState.Instance;
import network.superblock.slot.domain.SlotState.StartingSlot;
import network.superblock.slot.domain.ledger.LedgerState;
import network.superblock.slot.domain.scheduling.OpenSlotState;

/**
 * Applies slot topic records to the publisher's state. The leader and its followers all use this
 * class, so they reach the same state. Votes, offers and verdicts are not in the slot topic; a new
 * leader replays them from their own topics.
 */
public final class SlotLogApplier {

  private SlotLogApplier() {}

  public static SlotState beforeFirst(Ledger genesis) {
    return new StartingSlot(LedgerState.of(genesis));
  }

  /** Builds the publisher's state from the record that starts a slot, which is a full snapshot. */
  public static SlotState startingWith(Opens opens) {
    return new Free(OpenSlotState.opened(opens.opening()));
  }

  /**
   * Returns the state after {@code record}.
   *
   * @throws IllegalStateException if the record is invalid in this state, which means that the log
   *     is corrupt or from another network
   */
  public static SlotState apply(SlotState state, SlotRecord record) {
    return switch (record) {
      case LeaderClaim _, VoteReleased _, XtsOverdue _ -> state;
      case Opens opens
          when state instanceof StartingSlot s && opens.slot().isAfter(s.ledger().sealed()) ->
          startingWith(opens);
      case StartSc start
          when state instanceof InSlot s && start.instance().equals(s.openSlot().nextInstance()) ->
          start(s, start);
      case PreCommit pre
          when state instanceof InSlot s && s.running().containsKey(pre.instance()) ->
          preCommit(s, pre);
      case PreCommit pre when state.ledger().undecided().containsKey(pre.instance()) -> state;
      case Decided decided when state.ledger().undecided().containsKey(decided.instance()) ->
          state.with(state.ledger().decided(decided));
      case Decided decided
          when state instanceof InSlot s && s.running().containsKey(decided.instance()) ->
          decide(s, decided);
      case RequestSeal seal
          when state instanceof InSlot s
              && s.running().isEmpty()
              && seal.slot().equals(s.openSlot().slot())
              && s.ledger().isClosed() ->
          new StartingSlot(s.ledger().sealed(seal.slot()));
      case SlotClosed closed
          when !state.ledger().isClosed() && closed.slot().equals(state.ledger().sealed()) ->
          state.with(state.ledger().closed(closed));
      case Opens _, StartSc _, PreCommit _, Decided _, RequestSeal _, SlotClosed _ ->
          throw new IllegalStateException(
              record.getClass().getSimpleName()
                  + " cannot follow in "
                  + state.getClass().getSimpleName()
                  + " after slot "
                  + state.ledger().sealed());
    };
  }

  private static InSlot start(InSlot s, StartSc start) {
    var running = new TreeMap<>(s.running());
    running.put(start.instance(), new Instance(start, ScpLeader.of(start.bundle())));
    return s.with(s.openSlot().started(start), running);
  }

  private static InSlot preCommit(InSlot s, PreCommit record) {
    var running = new TreeMap<>(s.running());
    running.remove(record.instance());
    return s.with(s.openSlot().with(s.ledger().preCommitted(record)), running);
  }

  private static InSlot decide(InSlot s, Decided decided) {
    var running = new TreeMap<>(s.running());
    var chains = requireNonNull(running.remove(decided.instance())).start().bundle().chains();
    return s.with(s.openSlot().decided(decided, chains), running);
  }
}
