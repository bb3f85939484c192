package network.superblock.simulator.sequencer;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Term;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.leadership.LeaderFilter;
import network.superblock.protocol.leadership.LeaderFilter.Reading;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.FinalityReport;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.sequencer.domain.Sequencer;
import network.superblock.sequencer.domain.api.OwnTopic;
import network.superblock.sequencer.domain.api.RecentHeads;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.TerminationNote;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.standalone.BlockClock;
import network.superblock.sequencer.domain.standalone.OwnHeads;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.ethereum.ClientConnection;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.kafka.Kafka;
import network.superblock.simulator.kafka.Partition;
import network.superblock.simulator.kafka.Published;
import network.superblock.simulator.kafka.Receiver;
import network.superblock.simulator.kafka.Signed;
import network.superblock.simulator.kafka.Topics;
import network.superblock.simulator.opstack.EngineProxy;

/** One run of a rollup's sequencer. */
public final class SequencerProcess {

  private static final Duration CLOCK_ERROR = Duration.ofMillis(500);

  private final RunningProcess process;
  private final Topics topics;
  private final ChainId chain;
  private final Sequencer sequencer;
  private final SequencerBrain brain;
  private final Speech speech;
  private final BlockClock blockClock;
  private final ClientConnection client;
  private final AtomicReference<RecentHeads> file;
  private final AtomicReference<TerminationNote> note;
  private final PartnerLinks partners;
  private final Map<Long, Consumer<TerminationResponse>> callers = new HashMap<>();
  private final Journal journal;
  private final OwnHeads own;

  /** The changes that reach the journal with the next command, unless the process ends first. */
  private final List<SequencerEffect.JournalChange> unwritten = new ArrayList<>();

  private final Optional<EngineProxy> proxy;
  private final Deque<SequencerInput> waiting = new ArrayDeque<>();
  private Optional<Instant> wakeAt = Optional.empty();
  private final Runnable replaced;
  private Optional<Runnable> drained = Optional.empty();
  private long plans;
  private long calls;
  private int unread = 1;

  /**
   * Starts to make blocks, and to read the topics as soon as they can be reached.
   *
   * @param brain passes the inputs to {@code sequencer}
   * @param replaced runs when another process has claimed the rollup
   * @param proxy replaces {@code blockClock} on an OP rollup
   * @param file outlives the process
   * @param head the client's
   */
  public SequencerProcess(
      RunningProcess process,
      Kafka kafka,
      Topics topics,
      ChainId chain,
      Sequencer sequencer,
      SequencerBrain brain,
      Runnable replaced,
      Speech speech,
      BlockClock blockClock,
      Optional<EngineProxy> proxy,
      ClientConnection client,
      AtomicReference<RecentHeads> file,
      AtomicReference<TerminationNote> note,
      PartnerLinks partners,
      Journal journal,
      ExecutedBlock head) {
    this.process = process;
    this.topics = topics;
    this.chain = chain;
    this.brain = brain;
    this.speech = speech;
    this.blockClock = blockClock;
    this.client = client;
    this.file = file;
    this.note = note;
    this.partners = partners;
    this.journal = journal;
    this.own = new OwnHeads(head.ref(), journal.entries());
    this.sequencer = sequencer;
    this.replaced = replaced;
    this.proxy = proxy;
    proxy.ifPresent(port -> port.begin(sequencer, this::on));
    plan(blockClock.after(head.ref(), head.timestamp(), process.now()));
    kafka.whenReachedBy(process, this::readTopics);
  }

  /** Stops the voting, and runs {@code done} once the sequencer has delivered what it owes. */
  public void drain(Runnable done) {
    drained = Optional.of(done);
    on(new SequencerInput.Stopping());
  }

  /** Serves a partner's call. */
  public void serve(TerminationRequest request, Consumer<TerminationResponse> caller) {
    callers.put(++calls, caller);
    on(new SequencerInput.PartnerCalled(calls, request));
  }

  private void readTopics() {
    var opening = topics.lastOpening();
    var since = historySince(opening.offset());
    read(topics.slot(), opening.offset(), new SlotReceiver(opening.filter()));
    for (var topic : OwnTopic.values()) {
      read(partitionOf(topic), since, (_, signed) -> readOwn(topic, signed));
    }

    read(topics.verdicts().of(chain), since, this::readVerdict);
    caughtUp();
  }

  private Instant historySince(long opening) {
    if (topics.slot().end() == 0 || !(topics.slot().at(opening).record() instanceof Opens opens)) {
      return Instant.MIN;
    }
    return opens
        .opening()
        .acceptedUpTo(chain)
        .orElse(topics.slot().timeOf(opening))
        .minus(CLOCK_ERROR);
  }

  private <T> void read(Partition<T> partition, Instant since, Receiver<T> receiver) {
    read(partition, partition.offsetAt(since), receiver);
  }

  private <T> void read(Partition<T> partition, long first, Receiver<T> receiver) {
    var last = partition.end() - 1;
    if (first <= last) {
      unread++;
    }
    partition.read(
        process,
        first,
        (offset, value) -> {
          receiver.receive(offset, value);
          if (offset == last) {
            caughtUp();
          }
        });
  }

  private void caughtUp() {
    if (--unread == 0) {
      on(new SequencerInput.HistoryRead());
    }
  }

  private final class SlotReceiver implements Receiver<Published> {

    private LeaderFilter filter;

    SlotReceiver(LeaderFilter filter) {
      this.filter = filter;
    }

    @Override
    public void receive(long offset, Published entry) {
      var reading = filter.read(entry.writer(), entry.record());
      filter = reading.next();
      if (reading instanceof Reading.Accepted(var _, var record)) {
        on(new SequencerInput.SlotRecordRead(record));
      }
    }
  }

  private void readOwn(OwnTopic topic, Signed signed) {
    switch (signed.message()) {
      case SequencerClaim claim -> on(new SequencerInput.ClaimRead(topic, claim));
      case BlockRequest _ -> {}
      default -> on(new SequencerInput.OwnRecordRead(signed.term(), signed.message()));
    }
  }

  private void readVerdict(long offset, ProtocolMessage message) {
    if (message instanceof BlockVerdict verdict) {
      on(new SequencerInput.VerdictRead(verdict));
    }
    if (message instanceof L2Block block) {
      on(new SequencerInput.BlockFetched(block));
    }
  }

  /** One input after the other, also when an effect of the one before leads to the next. */
  private void on(SequencerInput input) {
    waiting.add(input);
    if (waiting.size() > 1) {
      return;
    }
    while (!waiting.isEmpty()) {
      for (var effect : brain.on(waiting.getFirst(), process.now())) {
        carryOut(effect);
      }
      waiting.removeFirst();
    }
    drained.filter(_ -> sequencer.mayLeave() || !sequencer.holdsClaim()).ifPresent(process::run);
    if (!brain.wakeAt().equals(wakeAt)) {
      wakeAt = brain.wakeAt();
      wakeAt.ifPresent(this::tickAt);
    }
  }

  private void tickAt(Instant instant) {
    process.at(
        instant,
        () -> {
          if (!wakeAt.equals(Optional.of(instant))) {
            return;
          }
          wakeAt = Optional.empty();
          on(new SequencerInput.Ticked());
        });
  }

  private void carryOut(SequencerEffect effect) {
    switch (effect) {
      case SequencerEffect.IssueCommand(var number, var command) -> {
        unwritten.forEach(journal::apply);
        unwritten.clear();
        if (isOvertaken(command)) {
          replaced.run();
        } else {
          client.give(
              process, command, result -> on(new SequencerInput.ClientResponded(number, result)));
        }
      }
      case SequencerEffect.JournalChange change -> unwritten.add(change);
      case SequencerEffect.Send(var term, var message) -> {
        file.updateAndGet(stored -> stored.with(message));
        speech.instead(message).forEach(said -> send(term, said));
      }
      case SequencerEffect.Claim(var topic, var claim) ->
          partitionOf(topic).send(process, new Signed(chain, claim.term(), claim));
      case SequencerEffect.HeadMoved(var head, var timestamp) ->
          plan(blockClock.after(head, timestamp, process.now()));
      case SequencerEffect.Report(SequencerAlert.Replaced _) -> replaced.run();
      case SequencerEffect.WriteTerminationNote(var next) -> note.set(next);
      case SequencerEffect.CallPartner(var partner, var request) ->
          partners.call(
              process,
              partner,
              request,
              it -> on(new SequencerInput.PartnerResponded(request.promise().instance(), it)));
      case SequencerEffect.RespondToPartner(var request, var response) ->
          requireNonNull(callers.remove(request)).accept(response);
      case SequencerEffect.FellBack _, SequencerEffect.CutDown _, SequencerEffect.Terminated _ -> {}
      case SequencerEffect.WriteNote(var isOpen) -> proxy.orElseThrow().writeNote(isOpen);
      case SequencerEffect.ReturnPayload response -> proxy.orElseThrow().respond(response);
      case SequencerEffect.Report _ -> {}
    }
  }

  /** Reads the head before the command reaches the client, so another process can come between. */
  private boolean isOvertaken(ClientCommand command) {
    return proxy.isEmpty()
        && command.movesHead()
        && !client.isAway()
        && !own.admit(command, client.client().head().ref());
  }

  private void plan(BlockAttributes attributes) {
    if (proxy.isPresent()) {
      return;
    }
    var plan = ++plans;
    on(new SequencerInput.NextBlockPlanned(attributes));
    process.at(
        attributes.timestamp(),
        () -> {
          if (plan == plans) {
            on(new SequencerInput.BlockDue(attributes));
          }
        });
  }

  private void send(Term term, ProtocolMessage message) {
    var partition =
        switch (message) {
          case Vote _, VoteWithdrawn _, PreCommitResponse _ -> topics.votes().of(chain);
          case L2Block _, CandidateBlock _, BlockRequest _, RewindReport _, FinalityReport _ ->
              topics.blocks().of(chain);

          default -> throw new IllegalArgumentException("no sequencer sends " + message);
        };
    partition.send(process, new Signed(chain, term, message));
  }

  private Partition<Signed> partitionOf(OwnTopic topic) {
    return switch (topic) {
      case VOTES -> topics.votes().of(chain);
      case BLOCKS -> topics.blocks().of(chain);
    };
  }
}
