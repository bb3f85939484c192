package network.superblock.cli.kafka;

import java.util.Optional;
import network.superblock.messages.Sender;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.Term;
import network.superblock.protocol.leadership.Leader;
import network.superblock.protocol.leadership.LeaderFilter;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.slot.domain.SlotLogApplier;
import network.superblock.slot.domain.SlotState;

/** Applies the slot topic's records as a slot-service replica does, but ignores signatures. */
public final class Replay {

  private LeaderFilter filter = LeaderFilter.atStart();

  /** The publisher's state as rebuilt from its log; empty until a record starts a slot. */
  private Optional<SlotState> state = Optional.empty();

  private final MessageNarrator narration = new MessageNarrator();
  private long records;
  private boolean hasLeader;

  /**
   * Applies the slot topic's next record to the replayed publisher state.
   *
   * @return the record, or empty if it is malformed or not from the current leader
   * @throws IllegalStateException if the record contradicts the earlier log
   */
  public Optional<SlotRecord> apply(LogLine line) {
    records++;
    if (!(MessageCodec.decode(line.value()) instanceof Decoding.Decoded(_, SlotRecord record))) {
      return Optional.empty();
    }
    return writer(line)
        .filter(writer -> isFromLeader(writer, record))
        .map(_ -> {
          hasLeader = true;
          state =
              record instanceof SlotRecord.Opens opens && state.isEmpty()
                  ? Optional.of(SlotLogApplier.startingWith(opens))
                  : state.map(before -> SlotLogApplier.apply(before, record));
          return record;
        });
  }

  private boolean isFromLeader(Leader writer, SlotRecord record) {
    var reading = filter.read(writer, record);
    filter = reading.next();
    return reading instanceof LeaderFilter.Reading.Accepted;
  }

  private static Optional<Leader> writer(LogLine line) {
    try {
      return Optional.of(new Leader(new Term(line.term()), Sender.parse(line.sender()).name()));
    } catch (IllegalArgumentException e) {
      // The record's sender or leadership term is malformed, so no slot-service leader wrote it.
      return Optional.empty();
    }
  }

  /**
   * Applies a record of the slot topic to the replayed publisher state, and describes it for the
   * user. Returns empty if the record only renews the current leader's lease.
   *
   * @throws IllegalStateException if the record contradicts the earlier log
   */
  Optional<ReplayedRecord> applyAndDescribe(LogLine line) {
    var hadLeader = hasLeader;
    var record = apply(line);
    if (record.isEmpty()) {
      return Optional.of(
          hadLeader ? ReplayedRecord.ignored(line) : ReplayedRecord.beforeAnyClaim(line));
    }
    return narration
        .describe(record.get())
        .map(words -> new ReplayedRecord(line.offset(), words, record, Optional.of(state())));
  }

  /** Returns the name of the publisher's state after the Kafka records replayed so far. */
  String state() {
    return state
        .map(known -> known.getClass().getSimpleName())
        .orElse("unknown until a slot starts");
  }

  /** Returns the number of Kafka records that the replay has read, including ignored ones. */
  long records() {
    return records;
  }
}
