package network.superblock.sequencer;

import static java.util.Objects.requireNonNull;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import network.superblock.blockstore.domain.ChainEffect;
import network.superblock.blockstore.domain.ChainInput;
import network.superblock.blockstore.domain.ChainRules;
import network.superblock.blockstore.domain.ChainState;
import network.superblock.blockstore.domain.ChainValidator;
import network.superblock.blockstore.domain.validation.BlockValidation;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.VoteSignatures;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.service.clock.WallClock;
import network.superblock.service.kafka.ReadFrom;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicReader;
import network.superblock.testkit.TestNetwork;
import org.awaitility.Awaitility;

/**
 * Says what the publisher would say, when a test wants it: slot-service decides by itself. Blocks
 * are validated as block-store-service validates them, by the same {@link ChainValidator}.
 */
final class ScriptedPublisher implements AutoCloseable {

  private static final Sender LEADER = new Sender.Publisher(Role.SLOT_SERVICE, "one");
  private static final Sender STORE = new Sender.Publisher(Role.BLOCK_STORE_SERVICE, "store");
  private static final Term TERM = new Term(1);
  private static final L1BlockRef L1 = new L1BlockRef(1, Hash32.ZERO);

  private final TestNetwork network;
  private final List<TopicReader> readers;
  private final List<ProtocolMessage> votes = new CopyOnWriteArrayList<>();

  private final Map<ChainId, ValidatedRollup> rollups = new HashMap<>();
  private final Map<InstanceId, VoteNumber> released = new HashMap<>();
  private final Map<InstanceId, Bundle> started = new ConcurrentHashMap<>();
  private boolean isReleasing;
  private long slot = 100;
  private long sequence;

  private ScriptedPublisher(TestNetwork network) {
    this.network = network;
    this.readers = List.of(follow(LEADER, Topic.VOTE), follow(STORE, Topic.BLOCK));
    say(new SlotRecord.LeaderClaim(TERM, LEADER.name()));
  }

  /** Starts the network's publisher, which ends with the network. */
  static ScriptedPublisher start(TestNetwork network) {
    return network.closing(new ScriptedPublisher(network));
  }

  /**
   * A schedule for tests in real time. This publisher writes only when a test tells it to, so a
   * slot must outlast the test, or the sequencer would call the publisher unresponsive.
   */
  static SlotSchedule longSlots() {
    return new SlotSchedule(
        new WallClock().instant().minusSeconds(60),
        Duration.ofMinutes(10),
        Duration.ofMinutes(8),
        TestNetwork.SCHEDULE.scpTimer());
  }

  /** The validation state of a rollup. */
  private static final class ValidatedRollup {

    private final ChainHead anchor;
    private final ChainValidator validation;
    private final List<BlockVerdict> verdicts = new CopyOnWriteArrayList<>();
    private ChainState state;

    ValidatedRollup(TestRollup rollup, SlotSchedule schedule) {
      var header = rollup.anchor();
      this.anchor =
          new ChainHead(header.number(), header.hash(), header.timestamp(), MailboxRoots.EMPTY);
      var check = new BlockValidation(rollup.mailbox(), schedule);
      this.validation =
          new ChainValidator(
              new ChainRules(check, BlockVerdict.CheckedBy.EVIDENCE, Duration.ofSeconds(10)));
      this.state = ChainState.unknown(rollup.chain());
    }

    List<BlockVerdict> validation(ChainInput input) {
      var step = validation.on(state, input);
      state = step.state();
      var told =
          step.effects().stream()
              .filter(ChainEffect.PublishVerdict.class::isInstance)
              .map(effect -> ((ChainEffect.PublishVerdict) effect).verdict())
              .toList();
      verdicts.addAll(told);
      return told;
    }

    ChainHead head() {
      return state instanceof ChainState.Known known ? known.head() : anchor;
    }

    RollupLedger ledger() {
      return new RollupLedger(
          anchor.ref(),
          Membership.ACTIVE,
          head(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          0);
    }
  }

  /** Opens the next slot for this rollup alone, whose xTs must all be in accepted blocks. */
  synchronized void open(TestRollup rollup) {
    var validated =
        rollups.computeIfAbsent(
            rollup.chain(), _ -> new ValidatedRollup(rollup, network.schedule()));
    slot++;
    sequence = 0;
    var ledger =
        new Ledger(
            new SuperblockNumber(0),
            Hash32.ZERO,
            new Slot(0),
            new Slot(slot - 1),
            new Slot(slot - 1),
            new TreeMap<>(Map.of(rollup.chain(), validated.ledger())),
            Collections.emptySortedMap());
    say(
        new SlotRecord.StartSlot(
            new SlotOpening(
                new Slot(slot),
                SlotOpening.VERSION,
                new TreeMap<>(Map.of(rollup.chain(), validated.head().ref())),
                L1,
                InputOffsets.NONE,
                ledger)));
  }

  /** Starts an xT whose plan has no message. */
  InstanceId start(XtRequest xt) {
    return start(xt, List.of());
  }

  /** Starts an xT. Its plan names no base, so it is meant for whatever state it meets. */
  InstanceId start(XtRequest xt, List<MailboxMessage> plan) {
    return start(new Bundle(List.of(xt), List.of(plan), new TreeMap<>()));
  }

  private synchronized InstanceId start(Bundle bundle) {
    var instance = new InstanceId(new Slot(slot), new SequenceNumber(sequence++));
    started.put(instance, bundle);
    say(new SlotRecord.StartSc(instance, bundle));
    return instance;
  }

  /**
   * Keeps an instance undecided while blocks come: it releases each vote that the rollup withdraws
   * until {@code meanwhile} has returned. Returns the first vote that it has not released.
   */
  Vote keepRunning(InstanceId instance, Runnable meanwhile) {
    synchronized (this) {
      isReleasing = true;
      for (var vote : votes) {
        if (vote instanceof VoteWithdrawn withdrawn && withdrawn.instance().equals(instance)) {
          release(withdrawn);
        }
      }
    }
    meanwhile.run();
    VoteNumber next;
    synchronized (this) {
      isReleasing = false;
      next = released.getOrDefault(instance, VoteNumber.NONE).next();
    }
    return vote(instance, next);
  }

  /** Starts an xT and waits until the rollup has voted for it and its candidate is accepted. */
  Vote startAndAwaitVote(XtRequest xt, TestRollup rollup) {
    var instance = start(xt, PingPongXts.planOf(xt, rollup));
    var vote = vote(instance, VoteNumber.NONE.next());
    awaitCandidateAccepted(vote);
    return vote;
  }

  /** The real publisher waits for this verdict too (P3). */
  void awaitCandidateAccepted(Vote vote) {
    assertThat(vote.ballot()).isInstanceOf(Ballot.Commit.class);
    var verdict =
        Awaitility.await()
            .atMost(TIMEOUT)
            .until(
                () ->
                    validatedOf(vote.from()).orElseThrow().verdicts.stream()
                        .filter(each -> each.hash().equals(candidateOf(vote)))
                        .findFirst(),
                Optional::isPresent);
    assertThat(verdict).containsInstanceOf(BlockVerdict.CandidateAccepted.class);
  }

  static Hash32 candidateOf(Vote vote) {
    return ((Ballot.Commit) vote.ballot()).candidate().hash();
  }

  /** Decides for the xT, as if its peer had voted for it too. */
  void commit(XtRequest xt, Vote vote) {
    commit(xt, vote, () -> {});
  }

  /** Decides for the xT, and validates no block until {@code meanwhile} has returned. */
  void commit(XtRequest xt, Vote vote, Runnable meanwhile) {
    awaitCandidateAccepted(vote);
    var ballot = (Ballot.Commit) vote.ballot();
    var counted =
        new TreeMap<>(
            Map.of(
                vote.from(),
                new Decision.CountedVote(vote.number(), ballot),
                PingPongXts.PEER,
                peersVote(vote, ballot)));
    synchronized (this) {
      say(new SlotRecord.Decided(vote.instance(), List.of(xt.id()), new Decision.Commit(counted)));
      meanwhile.run();
    }
  }

  /** Signs a vote of the peer that agrees with the rollup's. */
  private Decision.CountedVote peersVote(Vote own, Ballot.Commit ballot) {
    var mirrored =
        ballot.digests().byPeer().getOrDefault(PingPongXts.PEER, List.of()).stream()
            .map(digest ->
                new MailboxDigest(/* sent= */ digest.received(), /* received= */ digest.sent()))
            .toList();
    var roots = ballot.roots().towards(PingPongXts.PEER).mirrored();
    var peers =
        new Ballot.Commit(
            ballot.candidate(),
            new Digests(new TreeMap<>(Map.of(own.from(), mirrored))),
            new MailboxRoots(new TreeMap<>(Map.of(own.from(), roots))),
            ballot.bundle(),
            ballot.plan());
    var vote = new Vote(own.instance(), own.xt(), PingPongXts.PEER, own.number(), peers);
    var key = TestNetwork.keyOf(new Sender.Sequencer(PingPongXts.PEER));
    return new Decision.CountedVote(
        vote.number(), new VoteSignatures(TestNetwork.ID).sign(vote, peers, key));
  }

  void abort(XtRequest xt, InstanceId instance) {
    var unresponsive = new TreeSet<>(List.of(PingPongXts.PEER));
    var reason = new Decision.AbortReason.TimedOut(unresponsive);
    say(new SlotRecord.Decided(instance, List.of(xt.id()), Decision.abort(reason)));
  }

  synchronized void release(VoteWithdrawn withdrawn) {
    released.put(withdrawn.instance(), withdrawn.number());
    say(new SlotRecord.VoteReleased(withdrawn.instance(), withdrawn.from(), withdrawn.number()));
  }

  /**
   * Waits for the rollup's vote of this number. Any trial can be too slow on a busy machine. As the
   * real publisher does, this one then starts the bundle anew, and returns the vote on that
   * instance.
   */
  Vote vote(InstanceId instance, VoteNumber number) {
    var vote = anyVote(instance, number);
    while (vote.ballot() instanceof Ballot.Abort abort
        && abort.refusal().cause() == VoteRefusal.Cause.TOO_SLOW) {
      System.out.println("the trial of instance " + vote.instance() + " was too slow");
      var bundle = requireNonNull(started.get(instance));
      abort(bundle.xts().getFirst(), vote.instance());
      vote = anyVote(start(bundle), VoteNumber.NONE.next());
    }
    return vote;
  }

  /** Waits for the rollup's vote of this number, whatever it says. */
  Vote anyVote(InstanceId instance, VoteNumber number) {
    return await(
        Vote.class, vote -> vote.instance().equals(instance) && vote.number().equals(number));
  }

  /** Waits for the rollup's withdrawal of this number. */
  VoteWithdrawn withdrawal(InstanceId instance, VoteNumber number) {
    return await(
        VoteWithdrawn.class,
        withdrawn -> withdrawn.instance().equals(instance) && withdrawn.number().equals(number));
  }

  private <T extends ProtocolMessage> T await(Class<T> type, Predicate<T> wanted) {
    return Awaitility.await()
        .atMost(TIMEOUT)
        .until(
            () ->
                votes.stream().filter(type::isInstance).map(type::cast).filter(wanted).findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  /** The verdicts on the rollup's blocks and candidate blocks, in order. */
  List<BlockVerdict> verdictsOn(TestRollup rollup) {
    var validated = validatedOf(rollup.chain());
    return validated.isEmpty() ? List.of() : validated.get().verdicts;
  }

  List<BlockVerdict.Accepted> acceptedOf(TestRollup rollup) {
    return verdictsOn(rollup).stream()
        .filter(BlockVerdict.Accepted.class::isInstance)
        .map(BlockVerdict.Accepted.class::cast)
        .toList();
  }

  /** Waits for the accepted block that holds the instance's xT. */
  BlockVerdict.Accepted blockWith(TestRollup rollup, InstanceId instance) {
    return Awaitility.await()
        .atMost(TIMEOUT)
        .until(
            () ->
                acceptedOf(rollup).stream()
                    .filter(block -> block.xts().contains(instance))
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  /**
   * Waits until the block that is the rollup's head now is accepted. All accepted ones must follow
   * each other and stand in the execution client's chain, and none may have been rejected.
   */
  void assertLogAndChainAgree(TestRollup rollup) {
    var head = rollup.client().head().number();
    Awaitility.await()
        .atMost(TIMEOUT)
        .until(() -> last(rollup).filter(b -> b.number().compareTo(head) >= 0).isPresent());
    var parent = rollup.anchor().hash();
    for (var block : acceptedOf(rollup)) {
      assertThat(block.parentHash()).isEqualTo(parent);
      assertThat(rollup.holds(block.head().ref())).as("block %s", block).isTrue();
      parent = block.hash();
    }
    assertThat(verdictsOn(rollup)).noneMatch(BlockVerdict.Rejected.class::isInstance);
  }

  private Optional<ChainHead> last(TestRollup rollup) {
    return acceptedOf(rollup).stream().reduce((_, last) -> last).map(BlockVerdict.Accepted::head);
  }

  private synchronized Optional<ValidatedRollup> validatedOf(ChainId chain) {
    return Optional.ofNullable(rollups.get(chain));
  }

  @Override
  public void close() {
    readers.forEach(TopicReader::close);
  }

  private TopicReader follow(Sender reader, Topic topic) {
    return network
        .beanOf(reader, TopicClients.class)
        .read("scripted", EnumSet.of(topic), ReadFrom.beginning(), this::receive);
  }

  private synchronized void say(SlotRecord record) {
    network.send(LEADER, Topic.SLOT, TERM, record);
    for (var validated : rollups.values()) {
      tell(validated.validation(new ChainInput.LogRead(record)));
    }
  }

  void tell(List<BlockVerdict> told) {
    for (var verdict : told) {
      network.send(STORE, Topic.BLOCK_VERDICT, verdict);
    }
  }

  private synchronized void receive(List<ReceivedRecord> records) {
    for (var received : records) {
      var at = received.timestamp();
      switch (received.message()) {
        case Vote vote -> votes.add(vote);
        case VoteWithdrawn withdrawn -> {
          votes.add(withdrawn);
          if (isReleasing) {
            release(withdrawn);
          }
        }
        case SequencerClaim claim when received.topic() == Topic.BLOCK ->
            validation(claim.chain(), new ChainInput.SequencerClaimed(claim.term()));
        // One that was sent again has its verdict.
        case L2Block block when !isAccepted(block) ->
            validation(block.chain(), new ChainInput.BlockSent(received.term(), block, at));
        case CandidateBlock candidate ->
            validation(
                candidate.block().chain(),
                new ChainInput.CandidateSent(received.term(), candidate, at));
        default -> {}
      }
    }
  }

  private boolean isAccepted(L2Block block) {
    return validatedOf(block.chain()).stream()
        .flatMap(validated -> validated.verdicts.stream())
        .filter(BlockVerdict.Accepted.class::isInstance)
        .anyMatch(verdict -> verdict.hash().equals(block.hash()));
  }

  private void validation(ChainId chain, ChainInput input) {
    var validated = rollups.get(chain);
    if (validated != null) {
      tell(validated.validation(input));
    }
  }
}
