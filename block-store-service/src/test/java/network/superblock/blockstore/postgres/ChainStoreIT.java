package network.superblock.blockstore.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import network.superblock.blockstore.ValidationResults;
import network.superblock.blockstore.domain.BundleProgress;
import network.superblock.blockstore.domain.ChainInput.BlockSent;
import network.superblock.blockstore.domain.ChainInput.CandidateSent;
import network.superblock.blockstore.domain.ChainState;
import network.superblock.blockstore.domain.ChainState.Executing;
import network.superblock.blockstore.domain.ChainState.Known;
import network.superblock.blockstore.domain.ChainState.Unknown;
import network.superblock.blockstore.domain.validation.BlockValidity.Valid;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Vectors;
import network.superblock.messages.log.LogPosition;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.service.postgres.DeposedException;
import network.superblock.service.postgres.TestRepositories;
import network.superblock.service.postgres.TopicPositions;
import network.superblock.testkit.SharedPostgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a replica has kept, the next one finds. */
@Tag("acceptance")
class ChainStoreIT {

  private static final ChainId CHAIN = SyntheticBlock.CHAIN;
  private static final Instant AT = Instant.ofEpochSecond(1_700_000_000, 123_456_000);

  private static final PostgresDatabase DATABASE = SharedPostgres.databaseOf(ChainStoreIT.class);
  private final TestRepositories database = new TestRepositories(DATABASE, "block-store-service");
  private final ChainStore store =
      new ChainStore(
          database.of(ChainRepository.class),
          database.of(BlockRepository.class),
          database.of(RewindRepository.class),
          database.positions(),
          database.transactions());

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void findsEveryStateAgain() {
    var found = takeOver();
    assertThat(store.chains()).isEmpty();
    assertThat(found.position().slot()).isEqualTo(SlotLogPosition.BEGINNING);

    var state = ChainState.unknown(CHAIN);
    for (var next : states()) {
      save(found, state, next);
      state = next;
      // Each takeover begins an epoch, so this test goes on in it.
      found = takeOver();
      assertThat(store.chains()).containsExactly(entry(CHAIN, kept(next)));
    }
  }

  @Test
  void refusesWhoeverWasDeposed() {
    var first = takeOver();
    var _ = takeOver();
    assertThatThrownBy(() -> save(first, ChainState.unknown(CHAIN), ChainState.unknown(CHAIN)))
        .isInstanceOf(DeposedException.class);
  }

  private TopicPositions.Lease takeOver() {
    database.migrateTo("latest");
    return store.takeOver();
  }

  private static ChainState kept(ChainState state) {
    return state instanceof Executing executing ? executing.interrupted() : state;
  }

  private void save(TopicPositions.Lease lease, ChainState before, ChainState after) {
    store.save(
        lease,
        LogPosition.START,
        new ChainChanges(Map.of(CHAIN, before), List.of(after)),
        new ValidationResults(List.of(), List.of(), List.of()),
        List.of(),
        AT);
  }

  /** A rollup's first messages, its first slot, a vote, the decision, and a block that executes. */
  private static List<ChainState> states() {
    var anchor =
        new ChainHead(
            new BlockNumber(40),
            Vectors.hash("anchor"),
            SyntheticBlock.SCHEDULE.genesis(),
            new MailboxRoots(
                new TreeMap<>(
                    Map.of(
                        SyntheticBlock.PEER,
                        new PairRoots(Vectors.hash("inbox"), Vectors.hash("outbox"))))));
    var xt = SyntheticBlock.xt(CHAIN, SyntheticBlock.PEER, "xt");
    var instance = new InstanceId(new Slot(4), new SequenceNumber(0));
    var block = new SyntheticBlock(CHAIN, anchor).holding(xt).ended();
    var bundle = Bundle.of(xt, SyntheticBlock.xt(CHAIN, SyntheticBlock.PEER, "second"));
    var term = new Term(3);
    var candidate = new CandidateBlock(instance, new VoteNumber(2), block.seal());
    var sent = new CandidateSent(term, candidate, AT);
    var digest = new MailboxDigest(Vectors.hash("sent"), Vectors.hash("received"));
    var voted =
        new BundleProgress.Candidate(
            sent, new Digests(new TreeMap<>(Map.of(SyntheticBlock.PEER, List.of(digest, digest)))));
    var waits = new BlockSent(term, block.local("pool").seal(), AT);
    var next = new InstanceId(new Slot(4), new SequenceNumber(1));

    var known =
        (Function<List<? extends BundleProgress>, Known>)
            instances -> {
              var xts = new TreeMap<InstanceId, BundleProgress>();
              instances.forEach(progress -> xts.put(instance, progress));
              return new Known(
                  CHAIN,
                  term,
                  anchor.number(),
                  anchor,
                  next,
                  xts,
                  List.of(waits),
                  anchor.number().next(),
                  2);
            };
    var committed = known.apply(List.of(new BundleProgress.Committed(bundle, voted)));
    return List.of(
        new Unknown(CHAIN, term, List.of(sent, waits)),
        known.apply(List.of()),
        known.apply(List.of(new BundleProgress.Started(bundle, new VoteNumber(1)))),
        known.apply(List.of(new BundleProgress.VotedOn(bundle, voted))),
        committed,
        known.apply(List.of(new BundleProgress.Inherited(bundle, voted.digests()))),
        known.apply(List.of(new BundleProgress.Lost(bundle, voted.digests(), voted.hash()))),
        new Executing(
            idle(committed),
            waits,
            new Valid(anchor, Collections.emptySortedMap()),
            Optional.empty()),
        known.apply(List.of()));
  }

  private static Known idle(Known known) {
    return new Known(
        known.chain(),
        known.term(),
        known.since(),
        known.head(),
        known.next(),
        known.xts(),
        List.of(),
        known.finalized(),
        known.rewinds());
  }
}
