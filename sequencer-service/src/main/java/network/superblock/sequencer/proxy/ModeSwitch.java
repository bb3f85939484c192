package network.superblock.sequencer.proxy;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import network.superblock.api.sequencer.Mode;
import network.superblock.api.sequencer.ModeReport;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.sequencer.SequencerStarter;
import network.superblock.sequencer.disk.DataDirectory;
import network.superblock.sequencer.disk.ModeFile;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.status.SequencerMonitor;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.Phases;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Runs an OP sequencer's current mode (off, observe or on), and switches between modes. All changes
 * happen on one dedicated thread, so op-node never waits for them.
 */
public final class ModeSwitch implements SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(ModeSwitch.class);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

  /** An execution client whose head block is older than this may still be syncing. */
  private static final Duration SYNCED_AGE = Duration.ofMinutes(1);

  private final EngineProxy proxy;
  private final Optional<Conductor> conductor;
  private final ModeFile file;
  private final Duration minL1Depth;
  private final SequencerStarter starter;
  private final BlockTranslator blocks;
  private final EngineMeters engineMeters;
  private final SequencerMonitor monitor;
  private final MeterRegistry meters;
  private final InstantSource clock;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("mode-switch").factory());
  private volatile State state;
  private volatile Instant since;
  private volatile boolean isRunning;

  private boolean hasMode;

  private sealed interface State {

    /** No sequencer runs: it is off or has just failed, or the service is starting or stopping. */
    record Idle(Mode mode) implements State {}

    record Observing(BlockObserver observer) implements State {}

    /**
     * The sequencer is running. If the operator has requested a mode other than {@code on}, it
     * refuses new xTs and finishes the outstanding ones.
     */
    record Sequencing(OpNodeSequencer sequencer, SequencerStarter.Run run, Mode wanted)
        implements State {}
  }

  ModeSwitch(
      EngineProxy proxy,
      OpStackProperties settings,
      Duration minL1Depth,
      DataDirectory data,
      SequencerStarter starter,
      BlockTranslator blocks,
      SequencerMonitor monitor,
      MeterRegistry meters,
      InstantSource clock) {
    this.proxy = proxy;
    this.conductor = Optional.ofNullable(settings.conductor()).map(Conductor::new);
    this.file = new ModeFile(data);
    this.minL1Depth = minL1Depth;
    this.starter = starter;
    this.blocks = blocks;
    this.monitor = monitor;
    this.meters = meters;
    this.clock = clock;
    this.engineMeters = new EngineMeters(meters, monitor, clock);
    this.state = new State.Idle(proxy.firstMode().orElse(Mode.OBSERVE));
    this.since = clock.instant();
    for (var each : Mode.values()) {
      Gauge.builder("superblock.sequencer.mode", () -> modeOf(state) == each ? 1 : 0)
          .tag("mode", each.label())
          .register(meters);
    }
  }

  public ModeReport report() {
    var now = state;
    var switchingTo =
        now instanceof State.Sequencing(_, _, var wanted) && wanted != Mode.ON
            ? Optional.of(wanted)
            : Optional.<Mode>empty();
    var observed =
        now instanceof State.Observing(var observer)
            ? Optional.of(observer.report())
            : Optional.<ModeReport.Observed>empty();
    return new ModeReport(
        modeOf(now),
        since,
        switchingTo,
        monitor.report().blockTime(),
        minL1Depth.toSeconds(),
        engineMeters.addedTimes(),
        observed);
  }

  /**
   * Requests a sequencer mode (off, observe or on). Before leaving {@code on}, the sequencer
   * finishes its outstanding xTs.
   *
   * @param isForced leaves {@code on} at once, so committed xTs may never execute on this rollup
   * @return fails with an {@link UncheckedIOException} if the mode cannot be persisted
   */
  public CompletableFuture<ModeReport> request(Mode wanted, boolean isForced) {
    return CompletableFuture.supplyAsync(
        () -> {
          if (state instanceof State.Sequencing(var sequencer, var run, _)
              && (wanted == Mode.ON || !isForced)) {
            // Write the mode file now, so that a disk error fails the operator's request. The mode
            // changes only later, once all committed xTs are included.
            persist(Mode.ON);
            state = new State.Sequencing(sequencer, run, wanted);
            sequencer.setLeaving(wanted != Mode.ON);
          } else if (state.equals(new State.Idle(Mode.ON)) && wanted != Mode.ON && !isForced) {
            // Restart the failed sequencer, so that it includes its committed xTs before switching
            // off.
            startSequencer(wanted);
          } else {
            switchTo(wanted);
          }
          return report();
        },
        thread);
  }

  private void switchTo(Mode wanted) {
    persist(wanted);
    if (!hasMode) {
      enter(wanted);
    } else if (wanted != modeOf(state)) {

      since = clock.instant();
      engineMeters.restartReport();
      if (wanted == Mode.ON) {
        // No vote can be pending, because xTs were off until now. Record that on disk, so that
        // op-node gets the execution client's own blocks instead of waiting for the sequencer to
        // start.
        proxy.note().change(it -> it.withOpen(false));
      }
      enter(wanted);
    }
  }

  private void persist(Mode mode) {
    try {
      file.write(mode);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the mode into " + file.directory().path(), e);
    }
  }

  /**
   * Switches the sequencer's mode (off, observe or on). When switching to {@code on}, the old mode
   * keeps serving op-node's calls until the sequencer has started.
   */
  private void enter(Mode mode) {
    if (mode != Mode.ON) {
      proxy.setHandler(OpNodeHandler.FORWARDING);
    }
    end(mode);
    hasMode = true;
    log.info("the mode is {}", mode.label());
    if (mode != Mode.ON) {
      // In modes that never vote, leave the on-disk "vote may be pending" marker set. That is safe,
      // and avoids rewriting the file for each block.
      proxy.note().change(it -> it.withOpen(true));
    }
    switch (mode) {
      case OFF -> monitor.disabled("the mode is off");
      case OBSERVE -> {
        monitor.disabled("the mode is observe");
        var observer = new BlockObserver(proxy, blocks, meters, clock);
        state = new State.Observing(observer);
        proxy.setHandler(observer);
      }
      case ON -> startSequencer(Mode.ON);
    }
  }

  private void startSequencer(Mode wanted) {
    monitor.waiting("starting");
    var sequencer = new OpNodeSequencer(proxy, blocks, clock, this::onEvent);
    sequencer.setLeaving(wanted != Mode.ON);
    state = new State.Sequencing(sequencer, starter.start(sequencer), wanted);
  }

  private void end(Mode mode) {
    var old = state;
    switch (old) {
      case State.Idle _ -> {}
      case State.Observing(var observer) -> observer.close();
      case State.Sequencing(var sequencer, var run, _) -> {
        sequencer.close();
        run.close();
      }
    }
    state = new State.Idle(mode);
  }

  private void onEvent(OpNodeSequencer from, OpNodeSequencer.Event event) {
    later(
        Duration.ZERO,
        () -> {
          if (state instanceof State.Sequencing(var current, _, var wanted) && current == from) {
            react(current, wanted, event);
          }
        });
  }

  private void react(OpNodeSequencer sequencer, Mode wanted, OpNodeSequencer.Event event) {
    switch (event) {
      case BEGUN -> proxy.setHandler(sequencer);
      case MAY_LEAVE -> switchTo(wanted);
      case REPLACED -> {
        proxy.awaitNewSequencer();
        end(Mode.ON);
        startSequencer(wanted);
      }
      // Restart the sequencer in-process: exiting would close the proxy and halt the rollup.
      case FAILED -> {
        var alarm = new SequencerAlert.Restarted();
        monitor.alarmed(alarm, clock.instant());
        proxy.awaitNewSequencer();
        end(Mode.ON);
        monitor.waiting(alarm.text());
        later(
            AFTER_FAILURE,
            () -> {
              if (isRunning && state.equals(new State.Idle(Mode.ON))) {
                startSequencer(wanted);
              }
            });
      }
    }
  }

  private void later(Duration delay, Runnable change) {
    Runnable logged =
        () -> {
          try {
            change.run();
          } catch (RuntimeException e) {
            log.error("the mode cannot change", e);
          }
        };
    try {
      var _ = thread.schedule(logged, delay.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException _) {
      // The service has stopped, so the task no longer needs to run.
    }
  }

  private static Mode modeOf(State state) {
    return switch (state) {
      case State.Idle(var mode) -> mode;
      case State.Observing _ -> Mode.OBSERVE;
      case State.Sequencing _ -> Mode.ON;
    };
  }

  @Override
  public void start() {
    isRunning = true;
    proxy.measureWith(engineMeters);
    CompletableFuture.runAsync(
            () -> proxy.firstMode().ifPresentOrElse(this::enter, this::findMode), thread)
        .join();
  }

  /**
   * Chooses the sequencer's mode if none is stored on disk. If the rollup has a mailbox contract,
   * the sequencer may have lost its disk with committed xTs outstanding, so it starts in {@code
   * on}. Otherwise it starts in {@code observe}, and checks again until the execution client is in
   * sync.
   */
  private void findMode() {
    if (!isRunning || file.read().isPresent()) {
      return;
    }
    try {
      var isSynced = blocks.headTimestamp().isAfter(clock.instant().minus(SYNCED_AGE));
      var mode = blocks.hasMailbox() ? Mode.ON : Mode.OBSERVE;
      if (isSynced || mode == Mode.ON) {
        switchTo(mode);
        return;
      }
      if (!hasMode) {
        enter(mode);
      }
    } catch (UnavailableException | JsonRpcException e) {
      if (!hasMode) {
        monitor.waiting(Failures.describe(e));
      }
    }
    later(AFTER_FAILURE, this::findMode);
  }

  @Override
  public void stop() {
    isRunning = false;
    if (state instanceof State.Sequencing(_, var run, _)) {
      run.drain();
    }
    conductor.ifPresent(Conductor::transferLeadership);
    CompletableFuture.runAsync(() -> end(modeOf(state)), thread).join();
    thread.shutdownNow();
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return Phases.SERVICE_TASKS;
  }
}
