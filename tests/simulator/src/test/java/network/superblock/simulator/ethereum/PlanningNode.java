package network.superblock.simulator.ethereum;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.BundleRound;
import network.superblock.protocol.planning.BundleRound.SignedLeg;
import network.superblock.protocol.planning.Payees;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.planning.SimulatedLeg.CallResult;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.simulator.Dice;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.clock.VirtualClock;

/**
 * The client on which the queue simulates a rollup's next block. It takes its time, and may be away
 * or lie. It responds to each call once, with nothing if it has no response in time.
 */
public final class PlanningNode {

  /** A node can tell the truth about a leg, or lie in one of these ways. */
  public enum Claim {
    TRUTH,
    /** A leg that fails has succeeded, with the messages that it had until then. */
    NO_FAILURE,
    /** The leg has succeeded without a message. */
    NO_MESSAGES,
    /** Each message that the leg writes holds an invented number. */
    OTHER_DATA,
    FAILURE
  }

  /** A response to a {@link BundleRound}. */
  public sealed interface RoundResponse {

    record Ran(List<SimulatedLeg> legs) implements RoundResponse {}

    /** One transaction is invalid or does not fit, so the whole call fails. */
    record Refused() implements RoundResponse {}
  }

  /** No contract writes this number. */
  public static final Bytes INVENTION = AbiWord.of(900).bytes();

  /** The queue waits so many milliseconds for a response. */
  private static final int TIMEOUT = 1_000;

  /** A leg's run. It is not {@code isValid} if no block can hold one of its transactions. */
  private record Run(SimulationResult result, List<MailboxAccess> accesses, boolean isValid) {}

  private final ChainId chain;
  private final VirtualClock clock;
  private final Dice dice;
  private final Blocks blocks;
  private final Transactions transactions;
  private final Consumer<Consumer<AnnouncedBlock>> sequencer;
  private final Map<XtId, Claim> deceptions = new HashMap<>();
  private Claim claim = Claim.TRUTH;
  private ExecutionTime executionTime = ExecutionTime.USUAL;
  private long slowness;
  private long awayUntil;

  /** The {@code sequencer} passes its next block to its argument: at once, later or never. */
  public PlanningNode(
      ChainId chain,
      VirtualClock clock,
      Dice dice,
      Blocks blocks,
      Transactions transactions,
      Consumer<Consumer<AnnouncedBlock>> sequencer) {
    this.chain = chain;
    this.clock = clock;
    this.dice = dice;
    this.blocks = blocks;
    this.transactions = transactions;
    this.sequencer = sequencer;
  }

  public void goAwayFor(long millis) {
    awayUntil = clock.millis() + millis;
  }

  /** For some time each call takes so many milliseconds more. */
  public void becomeSlowerFor(long duration, long millis) {
    slowness = millis;
    clock.after(duration, () -> slowness = 0);
  }

  public void workAt(ExecutionTime slower) {
    executionTime = slower;
  }

  /** From now on the node says this about every leg. */
  public void claim(Claim next) {
    claim = next;
  }

  /** The node says this about one xT, also after {@link #recover}. */
  public void claim(XtId xt, Claim next) {
    deceptions.put(xt, next);
  }

  public void recover() {
    claim = Claim.TRUTH;
    awayUntil = 0;
    slowness = 0;
  }

  /** An announcement, with the caller's time at which the sequencer's response came. */
  public record Announcement(AnnouncedBlock block, Instant respondedAt) {}

  /** Asks the sequencer for its next block, and waits until this node has the parent. */
  public void announce(RunningProcess caller, Consumer<Optional<Announcement>> receiver) {
    var reply = new Reply<>(caller, receiver);
    clock.after(
        dice.between(1, 3),
        () ->
            sequencer.accept(block -> {
              var way = dice.between(1, 3);
              var announcement = new Announcement(block, caller.now().plusMillis(way));
              reply.after(way + dice.between(1, 15), announcement);
            }));
  }

  /** Runs a batch behind its draft. */
  public void run(
      RunningProcess caller, BundleRound round, Consumer<Optional<RoundResponse>> receiver) {
    var legs = round.draft().size() + round.legs().size();
    var work =
        Stream.concat(round.draft().stream(), round.legs().stream()).mapToInt(this::workOf).sum();
    new Reply<>(caller, receiver).after(millisFor(legs) + work, respond(round));
  }

  /** Runs one leg on committed state. */
  public void run(
      RunningProcess caller,
      XtRequest xt,
      Round round,
      AnnouncedBlock block,
      Consumer<Optional<SimulatedLeg>> receiver) {
    var leg = new SignedLeg(xt.id(), round.partners(), round.inbox(), xt.transactionsOn(chain));
    var result = claimed(leg, run(begin(block), block, leg));
    var response = new SimulatedLeg(result, callsOf(leg, result), round.traced());
    new Reply<>(caller, receiver).after(millisFor(round.traced() ? 3 : 1) + workOf(leg), response);
  }

  private int workOf(SignedLeg leg) {
    return transactions.millisOfWork(leg.transactions(), /* isPlan= */ true);
  }

  private long millisFor(int legs) {
    return dice.between(3, 8) + legs / 2L + executionTime.millisFor(legs);
  }

  private RoundResponse respond(BundleRound round) {
    var execution = begin(round.block());
    if (!round.draft().stream().allMatch(leg -> run(execution, round.block(), leg).isValid())) {
      return new RoundResponse.Refused();
    }
    var responses = new ArrayList<SimulatedLeg>();
    for (var leg : round.legs()) {
      var run = run(execution, round.block(), leg);
      var result = claimed(leg, run);
      if (!run.isValid() && result.equals(run.result())) {
        return new RoundResponse.Refused();
      }
      responses.add(
          new SimulatedLeg(
              result, callsOf(leg, result), false, execution.logsOfLeg(), Payees.NONE));
    }
    return new RoundResponse.Ran(responses);
  }

  private List<CallResult> callsOf(SignedLeg leg, SimulationResult result) {
    if (!(result instanceof SimulationResult.Succeeded(var accesses))) {
      return List.of();
    }
    return leg.transactions().stream()
        .map(raw -> Math.min(transactions.read(raw).gasUsed(), LegBudget.GAS_USED))
        .map(gas -> new CallResult(gas, !accesses.isEmpty(), Bytes.EMPTY, List.of(), false))
        .toList();
  }

  private BlockExecution begin(AnnouncedBlock block) {
    var before = blocks.of(block.parent().hash()).after();
    return new BlockExecution(chain, block.number(), before, BlockExecution.Mode.PLAN);
  }

  /** A transaction that fails does not stop the later ones, which use up their nonces. */
  private Run run(BlockExecution execution, AnnouncedBlock block, SignedLeg leg) {
    var accesses = new ArrayList<MailboxAccess>();
    var tooHeavy = LegBudget.checkGasLimits(LegBudget.gasLimitOf(leg.transactions()));
    if (tooHeavy.isPresent()) {
      return new Run(new SimulationResult.Failed(tooHeavy.get()), accesses, false);
    }
    execution.call(
        new Call.Begin(block.number(), leg.xt(), leg.partners(), leg.inbox()), transactions);
    var failure = Optional.<SimulationResult>empty();
    for (var raw : leg.transactions()) {
      var transaction = transactions.read(raw);
      var refusal = execution.refusal(transaction);
      if (refusal.isPresent()) {
        return new Run(new SimulationResult.Failed(refusal.get()), accesses, false);
      }
      var result = execution.run(raw, transaction);
      if (failure.isEmpty()) {
        accesses.addAll(execution.lastAccesses());
        failure = failureOf(result, accesses);
      }
    }
    var result = failure.or(() -> lowTips(leg)).orElse(new SimulationResult.Succeeded(accesses));
    return new Run(result, accesses, true);
  }

  private static Optional<SimulationResult> failureOf(
      BlockExecution.Result result, List<MailboxAccess> accesses) {
    return switch (result) {
      case BlockExecution.Result.Succeeded _ -> Optional.empty();
      case BlockExecution.Result.Missed(var header, _) ->
          Optional.of(
              new SimulationResult.MissingMessage(header, BlockExecution.written(accesses)));
      case BlockExecution.Result.Reverted(var reason) -> Optional.of(failed(reason));
    };
  }

  private Optional<SimulationResult> lowTips(SignedLeg leg) {
    var all = leg.transactions().stream().map(transactions::read).toList();
    var tips = all.stream().map(it -> it.tip().times(it.gas())).reduce(Wei.ZERO, Wei::plus);
    var gas = all.stream().mapToLong(Transaction::gas).sum();
    return CoordinatorCost.checkTips(
            leg.partners().size(), leg.inbox(), tips, gas, Transaction.BASE_FEE, L1Fees.NONE)
        .map(SimulationResult.Failed::new);
  }

  private SimulationResult claimed(SignedLeg leg, Run run) {
    return switch (deceptions.getOrDefault(leg.xt(), claim)) {
      case TRUTH -> run.result();
      case NO_FAILURE ->
          run.result() instanceof SimulationResult.Failed
              ? new SimulationResult.Succeeded(run.accesses())
              : run.result();
      case NO_MESSAGES -> new SimulationResult.Succeeded(List.of());
      case OTHER_DATA ->
          run.result() instanceof SimulationResult.Succeeded(var accesses)
              ? new SimulationResult.Succeeded(withOtherData(accesses))
              : run.result();
      case FAILURE -> failed("the node says so");
    };
  }

  /** Puts the {@link #INVENTION} into each written message. */
  public static List<MailboxAccess> withOtherData(List<MailboxAccess> accesses) {
    return accesses.stream()
        .map(access ->
            access instanceof MailboxAccess.Written(var message)
                ? new MailboxAccess.Written(new MailboxMessage(message.header(), INVENTION))
                : access)
        .toList();
  }

  private static SimulationResult failed(String reason) {
    return new SimulationResult.Failed(new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, reason));
  }

  /** A call that gets one response, if only that there is none. */
  private final class Reply<T> {

    private final RunningProcess caller;
    private final Consumer<Optional<T>> receiver;
    private boolean isGiven;

    Reply(RunningProcess caller, Consumer<Optional<T>> receiver) {
      this.caller = caller;
      this.receiver = receiver;
      clock.after(isReached() ? TIMEOUT : 1, () -> give(Optional.empty()));
    }

    void after(long millis, T response) {
      clock.after(millis + slowness, () -> give(Optional.of(response).filter(_ -> isReached())));
    }

    private boolean isReached() {
      return clock.millis() >= awayUntil && !caller.isCutOff();
    }

    private void give(Optional<T> response) {
      if (!isGiven) {
        isGiven = true;
        caller.run(() -> receiver.accept(response));
      }
    }
  }
}
