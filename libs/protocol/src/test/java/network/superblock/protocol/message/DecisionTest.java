package network.superblock.protocol.message;

import static network.superblock.protocol.Fixtures.A;
import static network.superblock.protocol.Fixtures.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Fixtures;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CommitProof;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.Decision.CountedVote;
import network.superblock.protocol.message.vote.VoteRefusal;
import org.junit.jupiter.api.Test;

class DecisionTest {

  private static final InstanceId INSTANCE = Fixtures.instance(Fixtures.SLOT, 0);
  private static final XtRequest XT = Fixtures.xt("first", A, B);
  private static final Bundle PLANNED = Fixtures.planned(XT, "ping", "pong");
  private static final Bundle REORDERED = Fixtures.planned(XT, "pong", "ping");

  @Test
  void anAbortCountsOnlyAgainstAnXtThatRanAloneOnItsPlansState() {
    var stale = new VoteRefusal(VoteRefusal.Cause.STALE_PLAN, "");

    assertThat(votedDown(Fixtures.REVERTED, Bundle.of(XT)).defersXts()).isFalse();
    assertThat(votedDown(stale, Bundle.of(XT)).defersXts()).isTrue();
    assertThat(votedDown(Fixtures.REVERTED, Bundle.of(XT, Fixtures.xt("second", A, B))).defersXts())
        .isTrue();
    assertThat(Fixtures.commits(INSTANCE, XT).defersXts()).isFalse();
  }

  @Test
  void votesAgreeOnlyIfTheyConfirmTheSamePlan() {
    assertThat(proof(PLANNED, PLANNED).disagreement()).isEmpty();
    assertThat(proof(PLANNED, REORDERED).disagreement()).isPresent();
  }

  @Test
  void aVotesSignatureCoversThePlan() {
    var vote = Fixtures.votesFor(INSTANCE, XT, A, 1);

    assertThat(vote.statementWith(ballot(PLANNED, A, B)))
        .isNotEqualTo(vote.statementWith(ballot(REORDERED, A, B)));
  }

  private static Decided votedDown(VoteRefusal refusal, Bundle bundle) {
    var abort = Decision.abort(new AbortReason.VotedDown(A, refusal));
    return new Decided(INSTANCE, bundle.ids(), abort);
  }

  private static CommitProof proof(Bundle onA, Bundle onB) {
    var first = new VoteNumber(1);
    var votes = new TreeMap<ChainId, CountedVote>();
    votes.put(A, new CountedVote(first, ballot(onA, A, B)));
    votes.put(B, new CountedVote(first, ballot(onB, B, A)));
    return CommitProof.of(new Decision.Commit(votes));
  }

  private static Ballot.Commit ballot(Bundle bundle, ChainId from, ChainId peer) {
    var plain = (Ballot.Commit) Fixtures.votesFor(new StartSc(INSTANCE, bundle), from, 1).ballot();
    var roots = new MailboxRoots(new TreeMap<>(Map.of(peer, PairRoots.NONE)));
    return new Ballot.Commit(
        plain.candidate(), plain.digests(), roots, plain.bundle(), plain.plan());
  }
}
