package network.superblock.sequencer.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.LegBinding;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.Rewinds;
import network.superblock.protocol.message.settlement.RollBacks;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CommitProof;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.sequencer.domain.api.OpRules;
import network.superblock.sequencer.domain.api.OwnTopic;
import network.superblock.sequencer.domain.api.PayloadResponse;
import network.superblock.sequencer.domain.api.RecentHeads;
import network.superblock.sequencer.domain.api.RestartNote;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerEffect.JournalChange;
import network.superblock.sequencer.domain.api.SequencerEffect.WriteEntry;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerInput.ClaimRead;
import network.superblock.sequencer.domain.api.SequencerInput.OwnRecordRead;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.api.SequencerStatus;
import network.superblock.sequencer.domain.api.TerminationNote;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.standalone.BlockClock;

/**
 * One rollup with its topics. The test speaks for the publisher and the block store; the execution
 * client responds at once unless it is held.
 */
public final class TestRollup {

  public static final ChainId US = new ChainId(1);
  public static final ChainId PEER = new ChainId(2);
  public static final Instant GENESIS = Instant.parse("2026-01-01T00:00:00Z");

  private static final SlotSchedule SCHEDULE =
      new SlotSchedule(
          GENESIS, Duration.ofSeconds(12), Duration.ofSeconds(8), Duration.ofSeconds(3));
  private static final BlockClock CLOCK =
      new BlockClock(Duration.ofSeconds(1), Address.of(new byte[20]));

  public final TestClient client = new TestClient(GENESIS);
  public final List<SequencerAlert> alarms = new ArrayList<>();
  public final List<Long> fallbacks = new ArrayList<>();

  /** All that the rollup has sent, in order. */
  public final List<ProtocolMessage> sent = new ArrayList<>();

  /** An xT that is not listed here is bound, and has a deadline far away. */
  public final Map<XtId, LegBinding> bindings = new HashMap<>();

  private final List<SlotRecord> log = new ArrayList<>();
  private final List<SequencerInput> ownTopics = new ArrayList<>();
  private final Map<Hash32, L2Block> store = new HashMap<>();
  private final Deque<SequencerInput> inputs = new ArrayDeque<>();
  private final Map<XtId, InstanceId> instances = new HashMap<>();
  private final TreeMap<InstanceId, CommittedBundle> unsettled = new TreeMap<>();
  private final TreeMap<InstanceId, Hash32> outstanding = new TreeMap<>();

  private final TreeMap<InstanceId, CommitProof> commits = new TreeMap<>();
  private RecentHeads stored = RecentHeads.NONE;

  /** The journal on the sequencer's disk, by height. */
  public final TreeMap<BlockNumber, WriteEntry> journal = client.journal;

  /** The changes that reach the journal with the next command. */
  private final List<JournalChange> unwritten = new ArrayList<>();

  /** An OP rollup begins as if its operator had just switched the mode on. */
  public RestartNote note = new RestartNote(false, List.of(client.head().ref().hash()));

  /** Whether the rollup's claims get lost on their way to Kafka. */
  public boolean losesClaims;

  public TerminationNote terminationNote = TerminationNote.NONE;

  /** The rollup's calls to its partner. */
  public final List<TerminationRequest> calls = new ArrayList<>();

  private final List<TerminationResponse> responses = new ArrayList<>();

  private Sequencer sequencer;
  private Optional<BlockAttributes> next = Optional.empty();
  private BlockRef accepted = client.head().ref();
  private Instant acceptedAt = GENESIS;
  private int processes;
  private int sequence;
  private long slot;

  /** How many of the block store's rewinds the leader has read. */
  private long rewinds;

  private boolean isStoreAway;

  private boolean isClientHeld;
  private Optional<SequencerEffect.IssueCommand> command = Optional.empty();
  public Instant now = GENESIS;

  /** The responses to op-node's getPayload, by request. */
  public final Map<Long, PayloadResponse> payloads = new HashMap<>();

  private final Optional<OpRules> op;

  private TestRollup() {
    this(Optional.empty());
  }

  public TestRollup(Optional<OpRules> op) {
    this.op = op;
    sequencer = process();
    plan();
  }

  /** A rollup that has started and that slot 1 names. */
  public static TestRollup inSync() {
    var rollup = new TestRollup();
    rollup.startSlot();
    rollup.readTopics();
    return rollup;
  }

  /** A rollup that has not read its topics yet. */
  static TestRollup started() {
    return new TestRollup();
  }

  private Sequencer process() {
    return new Sequencer(
        new SequencerRules(
            US,
            "process-" + ++processes,
            SCHEDULE,
            true,
            this::bindingOf,
            new TestSignatures(),
            op),
        client.head().ref(),
        client.head().timestamp(),
        stored,
        journal.values().stream().map(WriteEntry::entry).toList(),
        terminationNote);
  }

  private LegBinding bindingOf(XtRequest xt, ChainId chain) {
    assertThat(chain).isEqualTo(US);
    return bindings.getOrDefault(xt.id(), until(GENESIS.plus(XtBinding.MAX_LIFETIME)));
  }

  public static LegBinding until(Instant deadline) {
    return new LegBinding.Valid(new XtBinding(Hash32.ZERO, deadline));
  }

  private void plan() {
    if (op.isPresent()) {
      return;
    }
    next = Optional.of(CLOCK.after(client.head().ref(), client.head().timestamp(), now));
    on(new SequencerInput.NextBlockPlanned(next.get()));
    if (!next.get().timestamp().isAfter(now)) {
      on(new SequencerInput.BlockDue(next.get()));
    }
  }

  // The rollup's own faults

  /** The process ends and another one starts, which has not read the topics yet. */
  public void restart() {
    command = Optional.empty();
    isClientHeld = false;
    inputs.clear();
    unwritten.clear();
    note = note.isOpen() ? RestartNote.OPEN : note;
    sequencer = process();
    plan();
  }

  /** The process reads the topics from the last StartSlot and claims the rollup. */
  public void readTopics() {
    var first = log.size();
    while (first > 0 && !(log.get(--first) instanceof SlotRecord.Opens)) {}
    for (var record : log.subList(first, log.size())) {
      on(new SequencerInput.SlotRecordRead(record));
    }
    for (var own : List.copyOf(ownTopics)) {
      on(own);
    }
    on(new SequencerInput.HistoryRead());
  }

  public void holdClient() {
    isClientHeld = true;
  }

  public void releaseClient() {
    isClientHeld = false;
    command.ifPresent(this::carryOut);
  }

  /** Responds to the command that the client has; it stays held. */
  public void respondToHeld(CommandResponse response) {
    var responded = command.orElseThrow().number();
    command = Optional.empty();
    on(new SequencerInput.ClientResponded(responded, response));
  }

  public boolean hasHeldCommand() {
    return command.isPresent();
  }

  public ClientCommand heldCommand() {
    return command.orElseThrow().command();
  }

  /** The topics keep no record that is older. */
  public void forgetOwnTopics() {
    ownTopics.clear();
  }

  /** The brokers show the candidate blocks, but none of the blocks. */
  public void hideOwnBlocks() {
    ownTopics.removeIf(input ->
        input instanceof SequencerInput.OwnRecordRead own && own.message() instanceof L2Block);
  }

  /**
   * Somebody with the rollup's key adds a block to the topic, under the term of the last record.
   */
  public void addToTopic(L2Block block) {
    var last =
        ownTopics.stream()
            .filter(SequencerInput.OwnRecordRead.class::isInstance)
            .map(SequencerInput.OwnRecordRead.class::cast)
            .toList()
            .getLast();
    own(new SequencerInput.OwnRecordRead(last.term(), block));
  }

  public void hideVerdicts() {
    ownTopics.removeIf(SequencerInput.VerdictRead.class::isInstance);
  }

  /** The next process starts on a new disk. */
  public void loseFile() {
    note = RestartNote.OPEN;
    stored = RecentHeads.NONE;
    journal.clear();
  }

  /** The block store hands this block out, with a signature that counts. */
  public void storeSigned(L2Block block) {
    store.put(block.hash(), TestSignatures.sign(block));
  }

  public void loseStore() {
    isStoreAway = true;
  }

  public void findStore() {
    isStoreAway = false;
    advance(Duration.ofSeconds(1));
  }

  // Time

  /** The clock reaches the next block's timestamp. */
  public void blockDue() {
    now = next.orElseThrow().timestamp();
    on(new SequencerInput.BlockDue(next.get()));
  }

  public void blocksDue(int count) {
    for (var i = 0; i < count; i++) {
      blockDue();
      advance(SequencerTable.RESPONSE_TIMEOUT);
    }
  }

  /** Time passes, with the ticks and the blocks that fall into it. */
  public void advance(Duration duration) {
    var end = now.plus(duration);
    for (; ; ) {
      var wake = sequencer.wakeAt().filter(at -> !at.isAfter(end));
      if (wake.isEmpty()) {
        break;
      }
      assertThat(wake.get()).as("a tick that was not had yet").isAfter(now);
      now = wake.get();
      on(new SequencerInput.Ticked());
    }
    now = end;
  }

  // The publisher

  public void startSlot() {
    startSlot(SlotOpening.VERSION, US, PEER);
  }

  void startSlot(int version, ChainId... named) {
    slot++;
    var heads = new TreeMap<ChainId, BlockRef>();
    for (var chain : named) {
      heads.put(chain, accepted);
    }
    var head = new ChainHead(accepted.number(), accepted.hash(), acceptedAt, MailboxRoots.EMPTY);
    var ledger = Ledger.genesis(Hash32.ZERO);
    var rollup =
        new RollupLedger(
            accepted,
            Membership.ACTIVE,
            head,
            new TreeMap<>(),
            outstanding,
            0,
            new Rewinds(rewinds, new Slot(0), new TreeMap<>()));
    read(
        new SlotRecord.StartSlot(
            new SlotOpening(
                new Slot(slot),
                version,
                heads,
                new L1BlockRef(0, Hash32.ZERO),
                InputOffsets.NONE,
                new Ledger(
                    ledger.number(),
                    ledger.hash(),
                    new Slot(0),
                    new Slot(slot - 1),
                    new Slot(slot - 1),
                    new TreeMap<>(Map.of(US, rollup)),
                    unsettled,
                    RollBacks.NONE,
                    new TreeMap<>(),
                    commits,
                    new TreeMap<>()))));
  }

  /** The next opening names this block as accepted, whatever it is. */
  public void nameAsAccepted(BlockRef block) {
    accepted = block;
  }

  /** Opens a slot as a leader does who has yet to read the last rewind. */
  public void startSlotBeforeRewind(BlockRef named) {
    var current = accepted;
    accepted = named;
    rewinds--;
    startSlot();
    rewinds++;
    accepted = current;
  }

  /** The registry names the client's head as the rollup's new anchor. */
  public void anchorAtHead() {
    accepted = client.head().ref();
  }

  void seal() {
    read(new SlotRecord.RequestSeal(new Slot(slot), List.of()));
  }

  public static XtRequest xt(String name) {
    return xt(Bytes.of(name.getBytes(UTF_8)));
  }

  public static XtRequest xt(Bytes leg) {
    return new XtRequest(
        List.of(
            new TransactionRequest(US, List.of(leg)), new TransactionRequest(PEER, List.of(leg))));
  }

  public void start(String name) {
    start(xt(name));
  }

  public void start(XtRequest xt) {
    start(Bundle.of(xt));
  }

  /** Starts an instance, which goes by the name of its first xT. */
  public InstanceId start(Bundle bundle) {
    var instance = new InstanceId(new Slot(slot), new SequenceNumber(sequence++));
    instances.put(bundle.firstId(), instance);
    read(new SlotRecord.StartSc(instance, bundle));
    return instance;
  }

  /** Starts an instance that the two sequencers may finish without the leader. */
  public InstanceId startPair(Bundle bundle) {
    var start =
        new SlotRecord.StartSc(
            new InstanceId(new Slot(slot), new SequenceNumber(sequence++)), bundle);
    instances.put(bundle.firstId(), start.instance());
    read(new SlotRecord.StartSc(start.instance(), bundle, Optional.of(start.statement().bytes())));
    return start.instance();
  }

  /** Returns the rollup's response to its partner's call. */
  public TerminationResponse calledWith(TerminationRequest request) {
    on(new SequencerInput.PartnerCalled(0, request));
    return responses.removeLast();
  }

  public void startBundle(String... names) {
    start(Bundle.of(Stream.of(names).map(TestRollup::xt).toList()));
  }

  public BlockAttributes nextBlock() {
    return next.orElseThrow();
  }

  /** Names the state of the next block behind this draft, as a planner does. */
  public Hash32 baseBehind(List<String> draft) {
    return Bundle.baseOf(
        nextBlock().parent().hash(),
        nextBlock().timestamp().getEpochSecond(),
        nextBlock().randomness(),
        draft.stream().map(name -> xt(name).id()).toList());
  }

  public InstanceId instanceOf(String name) {
    return requireNonNull(instances.get(xt(name).id()));
  }

  /** Decided 1, on the rollup's last vote. */
  public void commit(String name) {
    commit(name, votesFor(name));
  }

  public void commit(String name, Map<ChainId, Decision.CountedVote> votes) {
    read(new SlotRecord.Decided(instanceOf(name), List.of(xt(name).id()), noteCommit(name, votes)));
  }

  /** Decided 1 for a bundle, on the rollup's last vote. */
  public void commitBundle(String... names) {
    var xts = Stream.of(names).map(name -> xt(name).id()).toList();
    var instance = instanceOf(names[0]);
    read(new SlotRecord.Decided(instance, xts, new Decision.Commit(votesFor(names[0]))));
  }

  /** Puts the commit into the ledger of the next opening, without a record of its own. */
  public Decision.Commit noteCommit(String name, Map<ChainId, Decision.CountedVote> votes) {
    var instance = instanceOf(name);
    var commit = new Decision.Commit(new TreeMap<>(votes));
    unsettled.put(instance, new CommittedBundle(List.of(xt(name).id()), xt(name).chains()));
    outstanding.put(instance, votes.values().iterator().next().ballot().candidate().hash());
    commits.put(instance, CommitProof.of(commit));
    return commit;
  }

  /** Returns the rollup's last vote 1 and one of the peer that agrees with it, both signed. */
  public SortedMap<ChainId, Decision.CountedVote> votesFor(String name) {
    var own = lastVoteFor(name);
    var ballot = (Ballot.Commit) own.ballot();
    var mirrored =
        ballot.digests().byPeer().getOrDefault(PEER, List.of()).stream()
            .map(digest ->
                new MailboxDigest(/* sent= */ digest.received(), /* received= */ digest.sent()))
            .toList();
    var roots = ballot.roots().towards(PEER).mirrored();
    var peers =
        new Ballot.Commit(
            ballot.candidate(),
            new Digests(new TreeMap<>(Map.of(US, mirrored))),
            new MailboxRoots(new TreeMap<>(Map.of(US, roots))),
            ballot.bundle(),
            ballot.plan());
    return new TreeMap<>(Map.of(US, TestSignatures.sign(own), PEER, peersVote(name, peers)));
  }

  public Decision.CountedVote peersVote(String name, Ballot.Commit ballot) {
    return TestSignatures.sign(
        new Vote(instanceOf(name), xt(name).id(), PEER, new VoteNumber(1), ballot));
  }

  private Vote lastVoteFor(String name) {
    return sent.stream()
        .filter(Vote.class::isInstance)
        .map(Vote.class::cast)
        .filter(cast -> cast.instance().equals(instanceOf(name)))
        .filter(cast -> cast.ballot() instanceof Ballot.Commit)
        .reduce((_, last) -> last)
        .orElseThrow();
  }

  public void abort(String name) {
    read(
        new SlotRecord.Decided(
            instanceOf(name),
            List.of(xt(name).id()),
            Decision.abort(new Decision.AbortReason.LeaderChanged())));
  }

  /** Responds to the last withdrawal. */
  public void release() {
    var last = lastSent(VoteWithdrawn.class);
    read(new SlotRecord.VoteReleased(last.instance(), US, last.number()));
  }

  public void read(SlotRecord record) {
    log.add(record);
    on(new SequencerInput.SlotRecordRead(record));
  }

  // The block store

  /** Accepts all sent blocks. */
  public void acceptAll() {
    for (var block : blocksSent()) {
      if (block.parentHash().equals(accepted.hash())) {
        accept(block);
      }
    }
  }

  public void accept(L2Block block) {
    accepted = new BlockRef(block.number(), block.hash());
    acceptedAt = client.head().timestamp();
    var xts = block.includedXts().stream().map(instances::get).toList();
    outstanding.keySet().removeAll(xts);
    var head = new ChainHead(block.number(), block.hash(), acceptedAt, MailboxRoots.EMPTY);
    own(
        new SequencerInput.VerdictRead(
            new BlockVerdict.Accepted(US, head, block.parentHash(), xts, CheckedBy.EVIDENCE)));
  }

  /** Applies the last rewind report. */
  public void dropBlocks() {
    var common = lastSent(RewindReport.class).common();
    var lost = new TreeMap<InstanceId, LostBundle>();
    while (accepted.number().compareTo(common.number()) > 0) {
      var block = requireNonNull(store.get(accepted.hash()));
      block
          .includedXts()
          .forEach(xt -> lost.put(instances.get(xt), new LostBundle(block.ref(), List.of(xt))));
      accepted = new BlockRef(new BlockNumber(block.number().value() - 1), block.parentHash());
    }
    var head = new ChainHead(common.number(), common.hash(), acceptedAt, MailboxRoots.EMPTY);
    own(
        new SequencerInput.VerdictRead(
            new BlockVerdict.Rewound(US, head, ++rewinds, lost, new TreeSet<>())));
  }

  /** Calls the candidate block of an xT the rollup's block, as no honest store does. */
  public void acceptCandidate(String name) {
    accept(
        sent.stream()
            .filter(CandidateBlock.class::isInstance)
            .map(CandidateBlock.class::cast)
            .filter(candidate -> candidate.instance().equals(instanceOf(name)))
            .reduce((_, last) -> last)
            .orElseThrow()
            .block());
  }

  /** The block breaks an xT. */
  public void reject(L2Block block) {
    reject(block, "wrong_mailbox");
  }

  public void reject(L2Block block, String reason) {
    own(rejection(block, reason));
  }

  /** The verdict is read before the block: topics keep no order among each other. */
  void rejectUnread(L2Block block) {
    ownTopics.addFirst(rejection(block, "wrong_mailbox"));
  }

  private static SequencerInput rejection(L2Block block, String reason) {
    return new SequencerInput.VerdictRead(new BlockVerdict.Rejected(US, block.ref(), reason, ""));
  }

  // What came of it

  public SequencerStatus status() {
    return sequencer.status(now);
  }

  public boolean mayLeave() {
    return sequencer.mayLeave();
  }

  public boolean needsClientsBlock() {
    return sequencer.needsClientsBlock();
  }

  public boolean hasClaimed() {
    return ownTopics.stream().anyMatch(ClaimRead.class::isInstance);
  }

  public List<L2Block> blocksSent() {
    return sent.stream().filter(L2Block.class::isInstance).map(L2Block.class::cast).toList();
  }

  public <M extends ProtocolMessage> M lastSent(Class<M> type) {
    return sent.stream()
        .filter(type::isInstance)
        .map(type::cast)
        .reduce((_, last) -> last)
        .orElseThrow();
  }

  /** The client's chain up to {@code number} is what was sent, each block once and in order. */
  public void assertSentUpTo(long number) {
    var byParent = new HashMap<Hash32, L2Block>();
    for (var block : blocksSent()) {
      byParent.put(block.parentHash(), block);
    }
    for (long n = 1; n <= number; n++) {
      var block = ((CommandResponse.BlockRead) client.respond(readOf(n))).block();
      assertThat(requireNonNull(byParent.get(block.parentHash())).hash())
          .as("block " + n)
          .isEqualTo(block.ref().hash());
    }
  }

  private static ClientCommand readOf(long number) {
    return new ClientCommand.ReadBlock(new BlockNumber(number));
  }

  // The loop around the sequencer

  public void on(SequencerInput input) {
    inputs.add(input);
    if (inputs.size() > 1) {
      return;
    }
    while (!inputs.isEmpty()) {
      for (var effect : sequencer.on(inputs.getFirst(), now)) {
        carryOut(effect);
      }
      inputs.pollFirst();
    }
  }

  private void flushJournal() {
    for (var change : unwritten) {
      switch (change) {
        case WriteEntry write -> journal.put(write.entry().block().number(), write);
        case SequencerEffect.DeleteEntry(var number) -> journal.remove(number);
      }
    }
    unwritten.clear();
  }

  private void carryOut(SequencerEffect effect) {
    if (effect instanceof SequencerEffect.IssueCommand) {
      flushJournal();
    }
    switch (effect) {
      case JournalChange change -> unwritten.add(change);
      case SequencerEffect.IssueCommand given when isClientHeld -> command = Optional.of(given);
      case SequencerEffect.IssueCommand(var number, var wanted) -> {
        command = Optional.empty();
        on(new SequencerInput.ClientResponded(number, client.respond(wanted)));
      }
      case SequencerEffect.FellBack(var block, _) -> fallbacks.add(block.value());
      case SequencerEffect.CutDown _, SequencerEffect.Terminated _ -> {}
      case SequencerEffect.WriteTerminationNote(var written) -> terminationNote = written;
      case SequencerEffect.CallPartner(_, var request) -> calls.add(request);
      case SequencerEffect.RespondToPartner(_, var response) -> responses.add(response);
      case SequencerEffect.WriteNote(var isOpen) -> note = note.withOpen(isOpen);
      case SequencerEffect.Claim _ when losesClaims -> {}
      case SequencerEffect.Claim(var topic, var claim) -> own(new ClaimRead(topic, claim));
      case SequencerEffect.Send(var term, var message) -> send(term, message);
      case SequencerEffect.HeadMoved _ -> plan();
      case SequencerEffect.ReturnPayload(var request, var response) ->
          assertThat(payloads.put(request, response)).isNull();
      case SequencerEffect.Report(var alarm) -> alarms.add(alarm);
    }
  }

  private void send(Term term, ProtocolMessage message) {
    if (message instanceof BlockRequest(var _, var block)) {
      if (!isStoreAway && store.containsKey(block.hash())) {
        on(new SequencerInput.BlockFetched(store.get(block.hash())));
      }
      return;
    }
    sent.add(message);
    stored = stored.with(message);
    if (message instanceof L2Block block) {
      store.put(block.hash(), TestSignatures.sign(block));
    }
    if (message instanceof CandidateBlock candidate) {
      assertThat(note.isOpen()).as("the note is open before a vote").isEqualTo(op.isPresent());
      store.put(candidate.block().hash(), candidate.block());
    }
    own(new OwnRecordRead(term, message));
  }

  private void own(SequencerInput input) {
    ownTopics.add(input);
    on(input);
  }

  /** Another process claims the rollup. */
  public void claimByAnother() {
    var term = new Term(now.toEpochMilli() + 1_000);
    own(new ClaimRead(OwnTopic.VOTES, new SequencerClaim(US, term, "another")));
  }
}
