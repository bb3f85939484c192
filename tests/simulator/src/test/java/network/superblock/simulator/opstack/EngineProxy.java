package network.superblock.simulator.opstack;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.sequencer.domain.Sequencer;
import network.superblock.sequencer.domain.api.ClientsBlock;
import network.superblock.sequencer.domain.api.PayloadResponse;
import network.superblock.sequencer.domain.api.RestartNote;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.voting.BundleParticipation;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.invariant.Violation;

/**
 * The port of one sequencer process, as sequencer-service's package {@code proxy} has it. It keeps
 * the note, responds by itself until a sequencer runs, and then turns calls into inputs.
 */
public final class EngineProxy {

  private record Choice(ExecutedBlock head, ExecutedBlock finalized) {}

  private record Run(Sequencer sequencer, Consumer<SequencerInput> inputs) {}

  /**
   * A call of getPayload.
   *
   * @param clients the client's own block; empty if the client has lost the job
   * @param caller gets nothing if the call fails
   */
  record Request(
      BlockAttributes job,
      Optional<ExecutedBlock> clients,
      Consumer<Optional<ExecutedBlock>> caller) {

    boolean noTxPool() {
      return job.op().orElseThrow().noTxPool();
    }
  }

  private final RunningProcess process;
  private final OpMember member;
  private final Blocks blocks;
  private final Map<Long, Request> open = new TreeMap<>();
  private final Map<BlockRef, Instant> firstAsked = new HashMap<>();
  private RestartNote note;
  private Optional<Run> run = Optional.empty();
  private Optional<Choice> choice = Optional.empty();
  private Optional<BlockAttributes> lastJob = Optional.empty();
  private Optional<Request> early = Optional.empty();
  private long requests;
  private boolean mayWait;

  EngineProxy(RunningProcess process, OpMember member, Blocks blocks) {
    this.process = process;
    this.member = member;
    this.blocks = blocks;
    this.note = member.note();
  }

  /** A sequencer runs from now on, and gets the call that has waited for it. */
  public void begin(Sequencer sequencer, Consumer<SequencerInput> inputs) {
    run = Optional.of(new Run(sequencer, inputs));
    feed(lastJob);
    var waiting = early;
    early = Optional.empty();
    waiting.ifPresent(this::getPayload);
  }

  /** Another process has claimed the rollup. Only a new job makes the next sequencer claim it. */
  public void awaitNewSequencer() {
    run = Optional.empty();
    lastJob = Optional.empty();
    open.values().forEach(request -> reply(request, Optional.empty()));
    open.clear();
    firstAsked.clear();
    mayWait = note.isOpen();
  }

  public void writeNote(boolean isOpen) {
    keep(note.withOpen(isOpen));
  }

  /** Passes the sequencer's response on to op-node. */
  public void respond(SequencerEffect.ReturnPayload effect) {
    var request = open.remove(effect.request());
    if (request == null) {
      throw new Violation("each getPayload gets one response", effect.toString());
    }
    reply(
        request,
        switch (effect.response()) {
          case PayloadResponse.ClientsOwn _ when !request.noTxPool() && needsRebuild(request) ->
              throw new Violation(
                  "no leg or call of the coordinator comes from the mempool",
                  request.job().toString());
          case PayloadResponse.ClientsOwn _ -> request.clients();
          case PayloadResponse.Block(var block) -> Optional.of(blocks.of(block.hash()));
          case PayloadResponse.UnknownPayload _ -> Optional.empty();
        });
  }

  private boolean hasHeld(BlockRef parent, Duration time) {
    var now = process.runningTime();
    return !now.isBefore(firstAsked.getOrDefault(parent, now).plus(time))
        && run.orElseThrow().sequencer().status(process.now()).state()
            instanceof SequencerState.BuildingLocked(BundleParticipation.Withdrawn _);
  }

  RunningProcess process() {
    return process;
  }

  /**
   * Returns whether it has started without a closed note or with a call of the coordinator in the
   * mempool, or has taken the lead, and has made no block yet. It may also wait for the response to
   * a vote.
   */
  boolean mayWait() {
    return mayWait
        || choice.filter(it -> hasHeld(it.head().ref(), Duration.ofSeconds(1))).isPresent();
  }

  void forkChoice(ExecutedBlock head, ExecutedBlock finalized, Optional<BlockAttributes> job) {
    keep(note.withHead(head.hash()));
    var hasGrown =
        choice.filter(last -> head.number().compareTo(last.head().number()) > 0).isPresent();
    mayWait |=
        run.filter(it -> it.sequencer().holdsClaim()).isPresent()
            ? hasGrown && !note.own().contains(head.hash())
            : note.isOpen();
    choice = Optional.of(new Choice(head, finalized));
    lastJob = job.or(() -> lastJob.filter(it -> it.parent().equals(head.ref())));
    feed(job);
  }

  private void feed(Optional<BlockAttributes> job) {
    if (run.orElse(null) instanceof Run(_, var inputs)
        && choice.orElse(null) instanceof Choice(var head, var finalized)) {
      inputs.accept(
          new SequencerInput.HeadChosen(
              head.ref(),
              head.parentHash(),
              head.timestamp(),
              finalized.timestamp(),
              finalized.ref(),
              note));
      job.map(SequencerInput.NextBlockPlanned::new).ifPresent(inputs);
    }
  }

  void getPayload(Request request) {
    var job = request.job();
    var isKnown = lastJob.filter(job::equals).isPresent();
    var allowed =
        request
            .clients()
            .filter(block -> note.allows(block.parentHash()) && !needsRebuild(request));
    early = Optional.empty();
    if (isKnown && run.isPresent()) {
      open.put(++requests, request);
      firstAsked.putIfAbsent(job.parent(), process.runningTime());
      run.get()
          .inputs()
          .accept(new SequencerInput.PayloadRequested(requests, job, describe(request)));
    } else if (isKnown && request.noTxPool()) {
      writeNote(true);
      reply(request, request.clients());
    } else if (!isKnown || allowed.isPresent()) {
      reply(request, allowed);
    } else {
      early = Optional.of(request);
      mayWait |= needsRebuild(request);
    }
  }

  private boolean needsRebuild(Request request) {
    return describe(request).filter(block -> !block.isPlain()).isPresent();
  }

  private Optional<ClientsBlock> describe(Request request) {
    return request.clients().map(member.connection().client()::describe);
  }

  private void reply(Request request, Optional<ExecutedBlock> payload) {
    payload.ifPresent(block -> {
      keep(note.withPayload(block.parentHash(), block.hash()));
      mayWait &= request.noTxPool();
    });
    process.after(1, () -> request.caller().accept(payload));
  }

  private void keep(RestartNote next) {
    note = next;
    member.store(next);
  }
}
