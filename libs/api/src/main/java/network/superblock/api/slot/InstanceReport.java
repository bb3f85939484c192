package network.superblock.api.slot;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.ReasonText;

/**
 * One attempt to commit a bundle of xTs.
 *
 * @param xtId the bundle's first xT
 * @param xtCount how many xTs the bundle has
 * @param sequence its position in the slot, from 0
 * @param chains the rollups that vote on it
 * @param decision {@code VOTING}, {@code COMMITTED}, {@code ABORTED}, or {@code DEFERRED} if its
 *     xTs run again in other bundles
 * @param reason why it did not commit, for people; only with {@code ABORTED} and {@code DEFERRED}
 * @param decidedAt absent while it is {@code VOTING}
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record InstanceReport(
    XtId xtId,
    int xtCount,
    SequenceNumber sequence,
    SortedSet<ChainId> chains,
    Instant startedAt,
    String decision,
    Optional<String> reason,
    Optional<Instant> decidedAt) {

  public static InstanceReport started(StartSc start, Instant at) {
    return new InstanceReport(
        start.bundle().firstId(),
        start.bundle().size(),
        start.instance().sequence(),
        start.bundle().chains(),
        at,
        "VOTING",
        Optional.empty(),
        Optional.empty());
  }

  public InstanceReport decided(SlotRecord.Decided end, Instant at) {
    var why =
        end.decision() instanceof Decision.Abort abort
            ? Optional.of(ReasonText.of(abort.reason()))
            : Optional.<String>empty();
    return new InstanceReport(
        xtId, xtCount, sequence, chains, startedAt, decisionOf(end), why, Optional.of(at));
  }

  public static String decisionOf(SlotRecord.Decided end) {
    if (end.defersXts()) {
      return "DEFERRED";
    }
    return end.decision().isCommit() ? "COMMITTED" : "ABORTED";
  }
}
