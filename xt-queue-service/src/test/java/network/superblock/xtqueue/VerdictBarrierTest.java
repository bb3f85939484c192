package network.superblock.xtqueue;

import static network.superblock.xtqueue.Wallet.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.Decision;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks how long a commit waits for the verdict on its second vote. */
@Timeout(60)
class VerdictBarrierTest {
  private static final InstanceId INSTANCE = new InstanceId(new Slot(1), new SequenceNumber(0));

  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicInteger looks = new AtomicInteger();
  private final VerdictBarrier wait =
      new VerdictBarrier(() -> {
        requests.incrementAndGet();
        return offset(5);
      });

  @Test
  void asksKafkaNothingIfTheVerdictCameFirst() throws InterruptedException {
    wait.delivered(verdict(2));
    wait.await(commit(), () -> offset(0));
    assertThat(requests).hasValue(0);
  }

  @Test
  void waitsForTheVerdictOnTheVoteThatCounted() throws InterruptedException {
    wait.await(
        commit(),
        () -> {
          wait.delivered(verdict(looks.incrementAndGet()));
          return offset(0);
        });
    assertThat(looks).hasValue(2);
  }

  @Test
  void stopsWaitingAtTheEndOfTheTopic() throws InterruptedException {
    wait.await(commit(), () -> offset(looks.incrementAndGet()));
    assertThat(looks).hasValue(5);
  }

  @Test
  void givesUpIfTheVerdictTopicIsStuck() throws InterruptedException {
    wait.await(commit(), () -> offset(Math.min(4, looks.incrementAndGet())));
    assertThat(looks).hasValue(500);
  }

  private static InputOffsets offset(long next) {
    return new InputOffsets(new TreeMap<>(Map.of("sbcp.block-verdict-0", next)));
  }

  private static BlockVerdict verdict(int vote) {
    return new BlockVerdict.CandidateAccepted(
        A,
        INSTANCE,
        new VoteNumber(vote),
        Hash32.ZERO,
        Digests.NONE,
        BlockVerdict.CheckedBy.EVIDENCE);
  }

  private static List<SlotRecord> commit() {
    var candidate = new CandidateRef(new BlockNumber(1), Hash32.ZERO, Hash32.ZERO);
    var vote =
        new Decision.CountedVote(
            new VoteNumber(2),
            new Ballot.Commit(candidate, Digests.NONE, MailboxRoots.EMPTY, Hash32.ZERO));
    var decision = new Decision.Commit(new TreeMap<>(Map.of(A, vote)));
    return List.of(new SlotRecord.Decided(INSTANCE, List.of(new XtId(Hash32.ZERO)), decision));
  }
}
