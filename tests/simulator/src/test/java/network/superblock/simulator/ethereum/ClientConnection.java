package network.superblock.simulator.ethereum;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import network.superblock.protocol.XtId;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.TopXt;
import network.superblock.simulator.Dice;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.clock.VirtualClock;

/**
 * The way to an execution client, which takes its time and may be away. It does one thing after the
 * other, also what nobody waits for any more. Only trials run beside the rest, as on their own
 * threads.
 */
public final class ClientConnection {

  /** How long a sequencer waits for a response, in milliseconds. */
  private static final int TIMEOUT = 2_000;

  private static final int RETRY = 100;

  /** An {@link Op.Stall} is slow for so many milliseconds after its first trial. */
  private static final int STALLING = 30_000;

  /** Behind op-node a dry run gives up after about so many milliseconds. */
  private static final int DRY_RUN = 300;

  private final VirtualClock clock;
  private final Dice dice;
  private final ExecutionClient client;
  private final Map<XtId, Long> firstTrials = new HashMap<>();
  private long slowness;
  private ExecutionTime executionTime = ExecutionTime.USUAL;
  private long awayUntil;
  private Optional<Call> next = Optional.empty();
  private boolean isBusy;
  private boolean hasRecovered;

  public ClientConnection(VirtualClock clock, Dice dice, ExecutionClient client) {
    this.clock = clock;
    this.dice = dice;
    this.client = client;
  }

  public ExecutionClient client() {
    return client;
  }

  /** It refuses every connection for so many milliseconds. */
  public void goAwayFor(long millis) {
    awayUntil = clock.millis() + millis;
  }

  public boolean isAway() {
    return clock.millis() < awayUntil;
  }

  /** For some time everything takes so many milliseconds more. */
  public void becomeSlowerFor(long duration, long millis) {
    slowness = millis;
    clock.after(duration, () -> slowness = 0);
  }

  /** From now on the client builds blocks at this rate. */
  public void workAt(ExecutionTime slower) {
    executionTime = slower;
  }

  /** Ends all faults, and slow legs are among them. */
  public void recover() {
    hasRecovered = true;
    awayUntil = 0;
    slowness = 0;
  }

  /** Asks for the head until there is a response. */
  public void findHead(RunningProcess caller, Consumer<ExecutedBlock> response) {
    if (isAway()) {
      caller.after(RETRY, () -> findHead(caller, response));
    } else {
      caller.after(1 + slowness, () -> response.accept(client.head()));
    }
  }

  /**
   * Hands a command over; the response comes later, if the caller still runs. A command that the
   * client has not begun gives way to the next one.
   */
  public void give(
      RunningProcess caller, ClientCommand command, Consumer<CommandResponse> response) {
    if (isAway()) {
      caller.after(1, () -> response.accept(new CommandResponse.Failed("connection refused")));
      return;
    }
    var call = new Call(caller, command, response);
    clock.after(TIMEOUT, () -> call.respond(new CommandResponse.Failed("no response in time")));
    if (command instanceof ClientCommand.Build build && build.isTrial()) {
      runTrial(build, call);
      return;
    }
    next = Optional.of(call);
    if (!isBusy) {
      begin();
    }
  }

  private void runTrial(ClientCommand.Build trial, Call call) {
    if (trial.top().stream().anyMatch(this::isStalling)) {
      var millis = trial.attributes().op().isPresent() ? DRY_RUN : TIMEOUT - 1;
      clock.after(millis, () -> call.respond(new CommandResponse.TooSlow()));
    } else {
      var work = trial.top().stream().mapToInt(client::millisOfWork).sum();
      clock.after(millisFor(trial) + work, () -> respond(call));
    }
  }

  private boolean isStalling(TopXt xt) {
    return !hasRecovered
        && client.stalls(xt)
        && clock.millis()
            < firstTrials.computeIfAbsent(xt.leg().xt(), _ -> clock.millis()) + STALLING;
  }

  private void begin() {
    isBusy = next.isPresent();
    next.ifPresent(call -> clock.after(millisFor(call.command), () -> finish(call)));
    next = Optional.empty();
  }

  private long millisFor(ClientCommand command) {
    if (client.isTooSlow(command)) {
      // The dry run ends after 250 ms, but a large block gets none.
      return dice.pick(List.of(250, 900)) + slowness;
    }
    var building =
        command instanceof ClientCommand.Build build
            ? executionTime.millisFor(build.top().size())
            : 0;
    return dice.between(3, 10) + slowness + building;
  }

  private void finish(Call call) {
    respond(call);
    begin();
  }

  private void respond(Call call) {
    call.respond(
        isAway() ? new CommandResponse.Failed("connection lost") : client.respond(call.command));
  }

  /** A request that gets one response, if only that there is none. */
  private static final class Call {
    private final RunningProcess caller;
    private final ClientCommand command;
    private final Consumer<CommandResponse> receiver;
    private boolean hasResponse;

    Call(RunningProcess caller, ClientCommand command, Consumer<CommandResponse> receiver) {
      this.caller = caller;
      this.command = command;
      this.receiver = receiver;
    }

    void respond(CommandResponse response) {
      if (hasResponse) {
        return;
      }
      hasResponse = true;
      caller.run(() -> receiver.accept(response));
    }
  }
}
