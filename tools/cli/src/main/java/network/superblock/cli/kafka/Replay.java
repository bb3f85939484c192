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

/** Folds the slot topic as a replica of the publisher does. It does not check signatures. */
public final class Replay {

  private LeaderFilter filter = LeaderFilter.atStart();

  /** Empty before the first slot that was read. */
  private Optional<SlotState> state = Optional.empty();

  private final Narration narration = new Narration();
  private long records;
  private boolean isLed;

  /**
   * Folds the next record.
   *
   * @return the record if it counts
   * @throws IllegalStateException if no leader could have written it: the log contradicts itself
   */
  public Optional<SlotRecord> fold(LogLine line) {
    records++;
    if (!(MessageCodec.decode(line.value()) instanceof Decoding.Decoded(_, SlotRecord record))) {
      return Optional.empty();
    }
    return writer(line)
        .filter(writer -> counts(writer, record))
        .map(_ -> {
          isLed = true;
          state =
              record instanceof SlotRecord.Opens opens && state.isEmpty()
                  ? Optional.of(SlotLogApplier.startingWith(opens))
                  : state.map(before -> SlotLogApplier.fold(before, record));
          return record;
        });
  }

  private boolean counts(Leader writer, SlotRecord record) {
    var reading = filter.read(writer, record);
    filter = reading.next();
    return reading instanceof LeaderFilter.Reading.Accepted;
  }

  private static Optional<Leader> writer(LogLine line) {
    try {
      return Optional.of(new Leader(new Term(line.term()), Sender.parse(line.sender()).name()));
    } catch (IllegalArgumentException e) {
      // The line's sender or term is invalid, so no leader wrote it.
      return Optional.empty();
    }
  }

  /**
   * Folds the next record and tells what it means; a repeated claim is not told again.
   *
   * @throws IllegalStateException if no leader could have written it: the log contradicts itself
   */
  Optional<ReplayedRecord> tell(LogLine line) {
    var wasLed = isLed;
    var record = fold(line);
    if (record.isEmpty()) {
      return Optional.of(
          wasLed ? ReplayedRecord.ignored(line) : ReplayedRecord.beforeAnyClaim(line));
    }
    return narration
        .tell(record.get())
        .map(words -> new ReplayedRecord(line.offset(), words, record, Optional.of(state())));
  }

  /** Names the publisher's state after the records so far. */
  String state() {
    return state
        .map(known -> known.getClass().getSimpleName())
        .orElse("unknown until a slot starts");
  }

  /** Counts the records, including the ignored ones. */
  long records() {
    return records;
  }
}
