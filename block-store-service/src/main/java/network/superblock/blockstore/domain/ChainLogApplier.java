package network.superblock.blockstore.domain;

import java.util.Collections;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.blockstore.domain.BundleProgress.Committed;
import network.superblock.blockstore.domain.BundleProgress.Inherited;
import network.superblock.blockstore.domain.BundleProgress.Owed;
import network.superblock.blockstore.domain.BundleProgress.Started;
import network.superblock.blockstore.domain.BundleProgress.VotedOn;
import network.superblock.blockstore.domain.ChainState.Executing;
import network.superblock.blockstore.domain.ChainState.Known;
import network.superblock.blockstore.domain.ChainState.Unknown;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Decision.Abort;
import network.superblock.protocol.message.vote.Decision.Commit;
import network.superblock.protocol.message.vote.Decision.CountedVote;

/** Applies slot log records to one rollup's chain state. Idempotent. */
final class ChainLogApplier {

  private ChainLogApplier() {}

  /**
   * Returns true if the block store must reinitialize a rollup's state from the head that
   * slot-service announces when a slot opens. That happens if the rollup is new, has registered
   * again at a later block, or the store has lost accepted blocks.
   */
  static boolean needsReset(ChainState state, SlotOpening opening) {
    return switch (state) {
      case Unknown s -> opening.ledger().rollups().containsKey(s.chain());
      case Executing s -> needsReset(s.known(), opening);
      case Known s -> {
        var rollup = opening.ledger().rollups().get(s.chain());
        // Compare this store's head with slot-service's only if both have seen the same number of
        // rewinds. Otherwise the side that has seen more rewinds is the newer one.
        yield rollup != null
            && (rollup.rewinds().count() == s.rewinds()
                ? rollup.head().number().compareTo(s.head().number()) > 0
                : rollup.rewinds().count() > s.rewinds());
      }
    };
  }

  /**
   * Initializes a rollup's validation state from the head block that slot-service announces when a
   * slot opens. Leaves it uninitialized if the rollup must still include a committed xT that the
   * block store does not know, because the next block could not be validated.
   */
  static ChainState start(ChainState state, SlotOpening opening) {
    var chain = state.chain();
    var rollup = Objects.requireNonNull(opening.ledger().rollups().get(chain));
    var outstanding = new TreeMap<>(startedIn(state));
    var expected = new HashSet<>(rollup.outstanding().keySet());
    opening.ledger().undecidedOn(chain).ifPresent(it -> expected.add(it.instance()));
    outstanding.keySet().retainAll(expected);
    if (outstanding.size() < expected.size()) {
      return new Unknown(chain, state.term(), state.waiting());
    }
    var head = head(rollup);
    return new Known(
        chain,
        state.term(),
        head.number(),
        head,
        new InstanceId(opening.slot(), new SequenceNumber(0)),
        outstanding,
        state.waiting(),
        head.number(),
        rollup.rewinds().count());
  }

  private static SortedMap<InstanceId, BundleProgress> startedIn(ChainState state) {
    return switch (state) {
      case Unknown _ -> Collections.emptySortedMap();
      case Known known -> known.xts();
      case Executing executing -> executing.known().xts();
    };
  }

  private static ChainHead head(RollupLedger rollup) {
    var mailbox = rollup.settled().mailbox();
    for (var accepted : rollup.accepted().values()) {
      mailbox = mailbox.updatedBy(accepted.mailbox());
    }
    return rollup.head().with(mailbox);
  }

  static Known apply(Known chain, SlotRecord record) {
    return switch (record) {
      case Opens opens -> reached(chain, new InstanceId(opens.slot(), new SequenceNumber(0)));
      case StartSc start when start.instance().compareTo(chain.next()) < 0 -> chain;
      case StartSc start -> {
        var id = start.instance();
        var after = reached(chain, new InstanceId(id.slot(), id.sequence().next()));
        yield start.bundle().concerns(chain.chain())
            ? after.with(id, new Started(start.bundle(), VoteNumber.NONE))
            : after;
      }
      case VoteReleased released when released.chain().equals(chain.chain()) ->
          release(chain, released);
      case Decided decided -> decide(chain, decided);
      case VoteReleased _,
          SlotRecord.PreCommit _,
          XtsOverdue _,
          RequestSeal _,
          SlotClosed _,
          LeaderClaim _ ->
          chain;
    };
  }

  private static Known reached(Known chain, InstanceId next) {
    return next.compareTo(chain.next()) > 0 ? chain.upTo(next) : chain;
  }

  private static Known release(Known chain, VoteReleased released) {
    var number = released.number();
    return switch (chain.xts().get(released.instance())) {
      case Started progress when number.isAfter(progress.released()) ->
          chain.with(released.instance(), new Started(progress.bundle(), number));
      case VotedOn progress when !progress.candidate().vote().isAfter(number) ->
          chain.with(released.instance(), new Started(progress.bundle(), number));
      case null -> chain;
      case Started _, VotedOn _, Owed _ -> chain;
    };
  }

  private static Known decide(Known chain, Decided decided) {
    var instance = decided.instance();
    var progress = chain.xts().get(instance);
    if (progress == null || progress instanceof Owed) {
      return chain;
    }
    return switch (decided.decision()) {
      case Abort _ -> chain.without(Set.of(instance));
      case Commit(var votes) ->
          chain.with(
              instance,
              progress instanceof VotedOn(var bundle, var candidate)
                  ? new Committed(bundle, candidate)
                  : inherited(chain.chain(), progress.bundle(), votes));
    };
  }

  private static Inherited inherited(
      ChainId chain, Bundle bundle, SortedMap<ChainId, CountedVote> votes) {
    var vote = votes.get(chain);
    if (vote == null) {
      throw new IllegalStateException("a bundle is committed without a vote from chain " + chain);
    }
    return new Inherited(bundle, vote.ballot().digests());
  }
}
