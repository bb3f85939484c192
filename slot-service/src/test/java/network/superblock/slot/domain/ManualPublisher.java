package network.superblock.slot.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.PairChanges;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.slot.domain.leadership.LeadershipRules;
import network.superblock.slot.domain.scheduling.SlotRules;
import network.superblock.testkit.TestNetwork;

/**
 * Drives the slot service's real state machine as a single replica. A test supplies the time,
 * offers, votes and blocks, and receives every record written. Confined to one thread.
 */
public final class ManualPublisher {

  /** The replica's name. */
  public static final String NAME = "publisher";

  private static final LeadershipRules ALONE =
      new LeadershipRules(NAME, Duration.ofMillis(500), Duration.ofMillis(1500));

  /** Receives the publisher's records, for example to write them to the slot topic or a list. */
  @FunctionalInterface
  public interface Log {
    void append(Term term, SlotRecord record);
  }

  private final SlotSchedule schedule;
  private final Publisher publisher;
  private final Log log;
  private final List<SlotRecord> written = new ArrayList<>();
  private Instant now;
  private long inputs;

  /**
   * Starts as the leader in the first slot, with one accepted block for every rollup.
   *
   * @param genesis the hash of the superblock before the first
   */
  public ManualPublisher(
      SlotSchedule schedule, Hash32 genesis, Collection<ChainId> rollups, Log log) {
    this.schedule = schedule;
    this.log = log;
    this.now = schedule.genesis();
    var rules =
        new SlotRules(
            schedule,
            /* sealGrace= */ Duration.ofMillis(250),
            /* maxUnsettled= */ 20_000,
            /* settleAfter= */ Duration.ofMinutes(10),
            /* maxMissedSeals= */ 25,
            /* ruling= */ Optional.empty());
    var anchors = new TreeMap<ChainId, BlockRef>();
    for (var chain : rollups) {
      anchors.put(chain, anchorOf(chain));
    }
    var active = new ActiveRollups(new L1BlockRef(1, hash("l1")), anchors);
    this.publisher = new Publisher(rules, ALONE, Ledger.genesis(genesis), _ -> Optional.of(active));
    apply(new PublisherInput.LogIsWhole(), now);
    // Backdate the event, so that the leader election timeout has already passed.
    apply(new PublisherInput.LogCaughtUp(new Term(0)), now.minus(ALONE.leaderTimeout()));
    apply(new PublisherInput.TimePassed(), now);
    makeBlocks();
  }

  /** Returns a rollup's anchor, the block at which it joins the test network. */
  public static BlockRef anchorOf(ChainId chain) {
    return new BlockRef(new BlockNumber(0), hash("anchor of " + chain));
  }

  /** Returns all records written so far, oldest first. */
  public List<SlotRecord> written() {
    return Collections.unmodifiableList(written);
  }

  public SlotState.InSlot state() {
    return (SlotState.InSlot) publisher.state();
  }

  /** Returns the current slot. */
  public Slot slot() {
    return state().openSlot().slot();
  }

  /** Returns when the current slot is sealed. */
  public Instant cutover() {
    return schedule.cutoverOf(slot());
  }

  /** Advances the publisher's clock to {@code instant}. */
  public void passTimeUntil(Instant instant) {
    now = instant;
    apply(new PublisherInput.TimePassed(), now);
  }

  /** Delivers a message to the publisher, as if read from one of its input topics. */
  public void read(ProtocolMessage message) {
    var term = publisher.leadershipState().term();
    apply(new PublisherInput.InputRead(term, "test-0", inputs++, message), now);
  }

  /** Returns the id of the running two-phase commit that contains the xT, if any. */
  public Optional<InstanceId> running(XtId xt) {
    return state().running().values().stream()
        .map(SlotState.Instance::start)
        .filter(start -> start.bundle().ids().contains(xt))
        .map(StartSc::instance)
        .findFirst();
  }

  /** Each of the rollups votes for the running xT, with a valid candidate block. */
  public void voteFor(XtId xt, Collection<ChainId> rollups) {
    var instance = running(xt).orElseThrow();
    var number = VoteNumber.NONE.next();
    for (var chain : rollups) {
      var parent = head(chain).ref();
      var candidate =
          new CandidateRef(parent.number().next(), hash(xt + " on " + chain), parent.hash());
      read(
          new CandidateAccepted(
              chain, instance, number, candidate.hash(), Digests.NONE, CheckedBy.EVIDENCE));
      var bundle = state().instance(instance).start().bundle();
      var ballot =
          new Ballot.Commit(
              candidate, Digests.NONE, MailboxRoots.EMPTY, bundle.hash(), bundle.planHash());
      read(new Vote(instance, xt, chain, number, ballot));
    }
  }

  /** Accepts a new block for every rollup, with all its committed xTs not yet included. */
  public void makeBlocks() {
    publisher.state().ledger().rollups().forEach((chain, _) -> makeBlock(chain));
  }

  /** Accepts a new block for one rollup, leaving its mailbox roots unchanged. */
  public Accepted makeBlock(ChainId chain) {
    return makeBlock(chain, MailboxRoots.EMPTY);
  }

  /** Accepts a new block for one rollup, with the given changed mailbox roots. */
  public Accepted makeBlock(ChainId chain, MailboxRoots changed) {
    var parent = head(chain).ref();
    var block =
        new Accepted(
            chain,
            TestNetwork.signed(
                chain,
                new ChainHead(parent.number().next(), hash("after " + parent), now, changed)),
            parent.hash(),
            List.copyOf(rollup(chain).outstanding().keySet()),
            CheckedBy.EVIDENCE,
            rollup(chain).rewinds().count(),
            PairChanges.NONE);
    read(block);
    return block;
  }

  /** Returns the latest superblock and each rollup's settled head. */
  public SettledState settled() {
    var ledger = publisher.state().ledger();
    var heads = new TreeMap<ChainId, ChainHead>();
    ledger.rollups().forEach((chain, rollup) -> heads.put(chain, rollup.settled()));
    return new SettledState(ledger.number(), ledger.hash(), ledger.built(), heads);
  }

  /** Returns a deterministic test hash for a string. */
  public static Hash32 hash(String of) {
    return Hash32.of(Keccak256.hash(of.getBytes(UTF_8)));
  }

  private ChainHead head(ChainId chain) {
    return rollup(chain).head();
  }

  private RollupLedger rollup(ChainId chain) {
    return requireNonNull(publisher.state().ledger().rollups().get(chain));
  }

  private void apply(PublisherInput input, Instant at) {
    for (var effect : publisher.on(input, at)) {
      switch (effect) {
        case PublisherEffect.Append(var term, var records) -> {
          for (var record : records) {
            log.append(term, record);
            written.add(record);
            apply(new PublisherInput.LogRead(record), at);
          }
          apply(new PublisherInput.Appended(), at);
        }
        case PublisherEffect.SendHeartbeat _ -> apply(new PublisherInput.Appended(), at);
        case PublisherEffect.ReadInputs(var term, _) ->
            apply(new PublisherInput.InputsCaughtUp(term), at);
        case PublisherEffect.StopInputs _, PublisherEffect.WakeAt _ -> {}
      }
    }
  }
}
