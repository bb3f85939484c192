package network.superblock.simulator.world;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import network.superblock.sequencer.domain.Sequencer;
import network.superblock.sequencer.domain.api.RecentHeads;
import network.superblock.sequencer.domain.api.TerminationNote;
import network.superblock.sequencer.domain.standalone.OwnHeads;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.ethereum.ClientConnection;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.opstack.EngineProxy;
import network.superblock.simulator.opstack.OpMember;
import network.superblock.simulator.opstack.OpNode;
import network.superblock.simulator.sequencer.Journal;
import network.superblock.simulator.sequencer.PartnerLinks;
import network.superblock.simulator.sequencer.SequencerProcess;

/**
 * Starts and stops the sequencers on one machine, as sequencer-service does. They share its disk.
 */
final class SequencerMachine {

  /** Behind op-node, each start takes the next of these milliseconds after the port has opened. */
  private static final List<Integer> STARTS = List.of(0, 1_500, 20, 400);

  /** A process tries the disk's lock again after so many milliseconds. */
  private static final int LOCK_INTERVAL = 100;

  private final World world;
  private final Rollup rollup;
  private final ClientConnection connection;
  private final Optional<OpMember> member;
  private final AtomicReference<RecentHeads> heads = new AtomicReference<>(RecentHeads.NONE);
  private final AtomicReference<TerminationNote> note = new AtomicReference<>(TerminationNote.NONE);
  private final Journal journal;
  private int starts;

  /** The standalone sequencer that last took the lock on the disk. Its end frees the lock. */
  private Optional<RunningProcess> lockHolder = Optional.empty();

  SequencerMachine(World world, Rollup rollup, ClientConnection connection, Journal journal) {
    this.journal = journal;
    this.world = world;
    this.rollup = rollup;
    this.connection = connection;
    this.member = rollup.node().map(node -> node.addMember(connection));
  }

  void startIn(RunningProcess process) {
    if (member.isEmpty()) {
      lockDisk(process);
      return;
    }
    var port = rollup.node().orElseThrow().connect(member.get(), process);
    process.after(STARTS.get(starts++ % STARTS.size()), () -> runBehind(port, process));
  }

  private void lockDisk(RunningProcess process) {
    if (lockHolder.filter(holder -> !holder.hasEnded()).isPresent()) {
      process.after(LOCK_INTERVAL, () -> lockDisk(process));
      return;
    }
    lockHolder = Optional.of(process);
    connection.findHead(
        process,
        head -> {
          if (OwnHeads.isForeign(head.ref(), journal.entries())) {
            awaitStandstill(process, head);
          } else {
            runAlone(process, head, requireNonNull(heads.get()));
          }
        });
  }

  private void awaitStandstill(RunningProcess process, ExecutedBlock last) {
    var millis = OwnHeads.standstill(rollup.blockClock().blockTime()).toMillis();
    world.excuse(rollup, 2 * (int) millis);
    process.after(
        millis,
        () ->
            connection.findHead(
                process,
                head -> {
                  if (head.ref().equals(last.ref())) {
                    takeOver(process, head);
                  } else {
                    awaitStandstill(process, head);
                  }
                }));
  }

  private void takeOver(RunningProcess process, ExecutedBlock head) {
    // Blocks that the client has lost are safe only with their journal: see the limitations in
    // docs/spec/recovery.md, "The block journal".
    if (!journal.equals(rollup.journal())
        && rollup.journal().entries().stream()
            .anyMatch(it -> it.block().number().compareTo(head.number()) > 0)) {
      world.invariants().distrust(rollup.chain());
    }
    runAlone(process, head, requireNonNull(heads.get()).withUnknownVote());
  }

  private void runAlone(RunningProcess process, ExecutedBlock head, RecentHeads sent) {
    run(process, process, Optional.empty(), process::exit, head, sent);
  }

  /** A sequencer that is replaced ends alone, because op-node still needs the port. */
  private void runBehind(EngineProxy port, RunningProcess process) {
    var threads = process.part();
    Runnable replaced =
        () -> {
          threads.exit();
          port.awaitNewSequencer();
          runBehind(port, process);
        };
    connection.findHead(
        threads,
        head ->
            run(process, threads, Optional.of(port), replaced, head, requireNonNull(heads.get())));
  }

  private void run(
      RunningProcess process,
      RunningProcess threads,
      Optional<EngineProxy> port,
      Runnable replaced,
      ExecutedBlock head,
      RecentHeads sent) {
    var stage = world.stage();
    var chain = rollup.chain();
    var sequencer =
        new Sequencer(
            world.rulesOf(rollup),
            head.ref(),
            head.timestamp(),
            sent,
            journal.entries(),
            requireNonNull(note.get()));
    var run =
        new SequencerProcess(
            threads,
            stage.kafka(),
            stage.topics(),
            chain,
            sequencer,
            world.brainOf(chain, sequencer),
            replaced,
            message -> world.liars().instead(chain, message),
            rollup.blockClock(),
            port,
            connection,
            heads,
            note,
            world.partners(),
            journal,
            head);
    world
        .partners()
        .listen(
            chain,
            new PartnerLinks.Endpoint(threads, run::serve),
            () -> member.equals(rollup.node().map(OpNode::leader)));
    var timeout = stage.rules().schedule().scpTimer().plus(rollup.blockClock().blockTime());
    process.onShutdown(done -> {
      process.after(timeout.toMillis(), done);
      run.drain(done);
    });
  }
}
