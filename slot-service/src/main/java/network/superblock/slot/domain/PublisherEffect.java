package network.superblock.slot.domain;

import java.time.Instant;
import java.util.List;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.slot.InputOffsets;

/** An action that the slot service must carry out, in order. */
public sealed interface PublisherEffect {

  /**
   * Append the records to the slot topic, in order, as one batch of the term, and say {@link
   * PublisherInput.Appended} or {@link PublisherInput.AppendFailed}. There is never a second batch
   * before that answer. After a failure nothing more of the batch may get into the topic.
   */
  record Append(Term term, List<SlotRecord> records) implements PublisherEffect {

    public Append {
      records = List.copyOf(records);
    }
  }

  /** Append the claim to the heartbeat topic, or else to the log. Answer as for {@link Append}. */
  record SendHeartbeat(SlotRecord.LeaderClaim claim) implements PublisherEffect {}

  /**
   * Read the vote, xT, verdict and settlement topics from these offsets on, a partition that is not
   * named from its beginning, and hand everything over as inputs of the term.
   */
  record ReadInputs(Term term, InputOffsets from) implements PublisherEffect {}

  /** Read the inputs no further, and read the heartbeats again. */
  record StopInputs() implements PublisherEffect {}

  /** Send {@link PublisherInput.TimePassed} at this time. It replaces an earlier request. */
  record WakeAt(Instant at) implements PublisherEffect {}
}
