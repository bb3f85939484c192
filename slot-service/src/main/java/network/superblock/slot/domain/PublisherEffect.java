package network.superblock.slot.domain;

import java.time.Instant;
import java.util.List;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.slot.InputOffsets;

/** An action that the slot service must carry out, in order. */
public sealed interface PublisherEffect {

  /**
   * Appends the records to the slot topic in order, as one batch. The result must be reported as
   * {@link PublisherInput.Appended} or {@link PublisherInput.AppendFailed}. Only one batch is in
   * flight at a time. After a failure, no more of the batch may reach the topic.
   */
  record Append(Term term, List<SlotRecord> records) implements PublisherEffect {

    public Append {
      records = List.copyOf(records);
    }
  }

  /**
   * Writes the leader's heartbeat to the heartbeat topic, falling back to the slot topic. The
   * result must be reported to the publisher, as for {@link Append}.
   */
  record SendHeartbeat(SlotRecord.LeaderClaim claim) implements PublisherEffect {}

  /**
   * Starts consuming the vote, xT, verdict and settlement topics from these offsets, as inputs of
   * this leader term. A partition without an offset is read from its beginning.
   */
  record ReadInputs(Term term, InputOffsets from) implements PublisherEffect {}

  /** Stops consuming the leader's input topics, and resumes consuming heartbeats. */
  record StopInputs() implements PublisherEffect {}

  /** Schedules {@link PublisherInput.TimePassed} for this time, replacing any earlier timer. */
  record WakeAt(Instant at) implements PublisherEffect {}
}
