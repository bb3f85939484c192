package network.superblock.sequencer.building;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.MAILBOX_FAILED;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.clients.execution.BlockStart;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.contracts.MailboxView;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.jsonrpc.ResponseTooLargeException;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.CommandResponse.TopRefused;
import network.superblock.sequencer.domain.client.TopXt;
import org.springframework.stereotype.Component;

/**
 * Runs trial builds, which test a bundle before a vote, and enforces each leg's {@link LegBudget}.
 * The client builds and imports the block once, and the receipts give the legs' results.
 * Thread-safe if the client is. See docs/policy/budgets.md, "Time for voting".
 */
@Component
public final class TrialRunner {

  /** A trial block is executed this many times: in a dry run, when built, and when imported. */
  private static final int RUNS_WITH_DRY_RUN = 3;

  private final BlockBuilder builder;
  private final ExecutionClient client;
  private final CoordinatorAccount coordinator;
  private final Supplier<LegPolicy> policy;
  private final MailboxView mailbox;
  private final InstantSource clock;

  /** A leg being voted on, and the block index of the mailbox {@code begin} call before it. */
  private record IndexedLeg(TopXt xt, int begin) {
    int end() {
      return begin + 1 + xt.leg().transactions().size();
    }
  }

  public TrialRunner(
      BlockBuilder builder,
      ExecutionClient client,
      CoordinatorAccount coordinator,
      Supplier<LegPolicy> policy,
      InstantSource clock) {
    this.policy = policy;
    this.builder = builder;
    this.client = client;
    this.coordinator = coordinator;
    this.mailbox = new MailboxView(coordinator.chain(), coordinator.mailbox());
    this.clock = clock;
  }

  /**
   * Runs a trial build. Client failures are returned, not thrown.
   *
   * @param isWanted whether the sequencer is still waiting for the result
   * @return {@link CommandResponse.TooSlow} if the trial was abandoned, because it was superseded
   *     or would end after the block is due
   */
  public CommandResponse run(Build trial, BooleanSupplier isWanted) {
    var bundle = bundleOf(trial.top(), trial.attributes().depositCount());
    var refused = refuse(bundle, it -> refusalBeforeRunning(it.xt().leg().transactions()));
    try {
      return refused
          .or(() -> refuseByPolicy(trial, bundle))
          .orElseGet(() -> build(trial, bundle, isWanted));
    } catch (ResponseTooLargeException _) {
      return BlockBuilder.full(trial.top(), "its transactions return too much data");
    } catch (RuntimeException e) {
      return BlockBuilder.failed(trial, e);
    }
  }

  private Optional<VoteRefusal> refusalBeforeRunning(List<Bytes> leg) {
    return LegBudget.checkGasLimits(LegBudget.gasLimitOf(leg))
        .or(() -> coordinator.checkSigners(leg));
  }

  /**
   * Checks the new bundle against the rollup's limits for legs. No xT is blamed for a violation,
   * because the limits may have changed since the queue planned the bundle.
   */
  private Optional<CommandResponse> refuseByPolicy(Build trial, List<IndexedLeg> bundle) {
    var rules = policy.get();
    var baseFee = builder.start(trial.attributes()).baseFee();
    var gasLimit = builder.gasLimitOf(trial.attributes());
    var bytes =
        trial.top().stream()
            .mapToLong(it ->
                LegPolicy.Size.of(it.leg().peers().size(), it.inbox(), it.leg().transactions())
                    .totalBytes())
            .sum();
    return refuse(
            bundle,
            it ->
                rules.objectionTo(
                    it.xt().leg().peers().size(),
                    it.xt().inbox(),
                    it.xt().leg().transactions(),
                    baseFee,
                    gasLimit))
        .or(() -> refuse(bundle, _ -> rules.objectionToBytes(bytes)));
  }

  private CommandResponse build(Build trial, List<IndexedLeg> bundle, BooleanSupplier isWanted) {
    var top = builder.signedTop(trial.attributes(), trial.top());
    if (!isWanted.getAsBoolean() || !isSafeToBuild(trial, top) || !isWanted.getAsBoolean()) {
      return new CommandResponse.TooSlow();
    }
    var start = clock.instant();
    return builder.build(
        trial,
        top,
        payload -> {
          // Use the build's duration to estimate whether the trial block can be executed again
          // before the next block is due.
          var took = Duration.between(start, clock.instant());
          var due = trial.attributes().timestamp();
          BooleanSupplier hasTime =
              () -> isWanted.getAsBoolean() && !clock.instant().plus(took).isAfter(due);
          return refuseForGas(trial, bundle, payload)
              .orElseGet(() ->
                  hasTime.getAsBoolean()
                      ? examine(trial, bundle, payload, hasTime)
                      : new CommandResponse.TooSlow());
        });
  }

  /**
   * Returns whether a trial build will finish before the next block is due. This matters on an OP
   * rollup, whose execution client cannot cancel a build. If the legs' gas limits are too high to
   * be sure, the same transactions are timed in a dry run.
   */
  private boolean isSafeToBuild(Build trial, List<Bytes> top) {
    var attributes = trial.attributes();
    var left = Duration.between(clock.instant(), attributes.timestamp());
    var gas =
        trial.top().stream().mapToLong(xt -> LegBudget.gasLimitOf(xt.leg().transactions())).sum();
    return attributes.op().isEmpty()
        || !LegBudget.mayOutlast(gas, left)
        || client.runsWithin(attributes, top, left.dividedBy(RUNS_WITH_DRY_RUN));
  }

  /** Rejects a candidate block whose header already shows that its xTs used too much gas. */
  private Optional<CommandResponse> refuseForGas(
      Build trial, List<IndexedLeg> bundle, Payload block) {
    var header = block.header();
    var gasUsed = gasOfTop(trial, block);
    if (trial.top().size() > 1) {
      // The xTs may use only a share of the block's gas. The same limit applies to their data
      // availability footprint, which an OP rollup reports as blob gas.
      return Math.max(gasUsed, header.blobGasUsed()) > policy.get().gasOfXts(header.gasLimit())
          ? Optional.of(
              BlockBuilder.full(
                  trial.top(),
                  "xTs may use %d %% of a block's gas".formatted(policy.get().blockShare())))
          : Optional.empty();
    }
    var all = block.block().transactions();
    var begin = all.get(bundle.getFirst().begin());
    var coordinators = LegBudget.gasLimitOf(List.of(begin, all.getLast()));
    return refuse(bundle, _ -> toGasUsed(gasUsed - coordinators));
  }

  /**
   * Returns the block's gas without that of its deposits. Anybody can send deposits, so their gas
   * must not count against a leg.
   */
  private long gasOfTop(Build trial, Payload block) {
    return block.header().gasUsed() - builder.start(trial.attributes()).gasUsed();
  }

  private CommandResponse examine(
      Build trial, List<IndexedLeg> bundle, Payload payload, BooleanSupplier hasTime) {
    var block = TrialBlock.imported(client, payload, hasTime);
    if (block
        .firstFailed(trial.attributes().depositCount(), bundle.getFirst().begin())
        .isPresent()) {
      return new CommandResponse.Failed("a committed xT fails in block " + payload.header().ref());
    }
    var prices = builder.start(trial.attributes());
    var results = bundle.stream().map(it -> result(it, block, prices)).toList();
    var logs =
        bundle.stream().map(it -> LogsDigest.of(block.logs(it.begin() + 1, it.end()))).toList();
    return results.stream().allMatch(SimulationResult.Succeeded.class::isInstance)
        ? builder.proven(trial, payload, block.encodedReceipts(), results, logs)
        : BlockBuilder.unproven(payload, results, logs);
  }

  private SimulationResult result(IndexedLeg leg, TrialBlock block, BlockStart prices) {
    for (var call : List.of(leg.begin(), block.size() - 1)) {
      if (block.firstFailed(call, call + 1).isPresent()) {
        return new SimulationResult.Failed(block.refusal(MAILBOX_FAILED, call));
      }
    }
    var first = leg.begin() + 1;
    var gasUsed = block.gasUsed(first, leg.end());
    var tooMuch = toGasUsed(sum(gasUsed));
    if (tooMuch.isPresent()) {
      return new SimulationResult.Failed(tooMuch.get());
    }
    var failed = block.firstFailed(first, leg.end());
    if (failed.isPresent()) {
      return failure(leg, block, failed.getAsInt());
    }
    var xt = leg.xt();
    return CoordinatorCost.checkTips(
            xt.leg().peers().size(),
            xt.inbox(),
            xt.leg().transactions(),
            gasUsed,
            prices.baseFee(),
            prices.l1Fees())
        .filter(_ -> policy.get().requiresTips())
        .<SimulationResult>map(SimulationResult.Failed::new)
        .orElseGet(
            () -> new SimulationResult.Succeeded(mailbox.accessesOf(block.logs(first, leg.end()))));
  }

  /** Returns a leg's failure result, given the block index of its first failed transaction. */
  private SimulationResult failure(IndexedLeg leg, TrialBlock block, int failed) {
    var first = leg.begin() + 1;
    var refusal = block.refusal(EXECUTION_FAILED, failed);
    var missingMessage = block.revertData(failed).flatMap(mailbox::missingReadIn);
    if (missingMessage.isEmpty()) {
      var raw = leg.xt().leg().transactions().get(failed - first);
      return new SimulationResult.Failed(refusal.withTransaction(failed - first, raw));
    }
    var before = new SimulationResult.Succeeded(mailbox.accessesOf(block.logs(first, failed)));
    var written =
        Stream.concat(before.written().stream(), missingMessage.get().writesBefore().stream());
    return new SimulationResult.MissingMessage(missingMessage.get().header(), written.toList());
  }

  private static Optional<VoteRefusal> toGasUsed(long gas) {
    return LegBudget.checkWork(gas, 0, 0);
  }

  private static long sum(List<Long> gas) {
    return gas.stream().mapToLong(Long::longValue).sum();
  }

  private static Optional<CommandResponse> refuse(
      List<IndexedLeg> bundle, Function<IndexedLeg, Optional<VoteRefusal>> check) {
    for (var indexed : bundle) {
      var refusal = check.apply(indexed);
      if (refusal.isPresent()) {
        var leg = indexed.xt().leg();
        var blamed = refusal.get().isTransient() ? List.<XtId>of() : List.of(leg.xt());
        return Optional.of(new TopRefused(leg.instance(), refusal.get(), blamed));
      }
    }
    return Optional.empty();
  }

  /** Returns the legs of the bundle being voted on, with their transaction indexes in the block. */
  private static List<IndexedLeg> bundleOf(List<TopXt> top, int deposits) {
    var bundle = new ArrayList<IndexedLeg>();
    var begin = deposits;
    for (var xt : top) {
      var indexed = new IndexedLeg(xt, begin);
      if (xt.leg().instance().equals(top.getLast().leg().instance())) {
        bundle.add(indexed);
      }
      begin = indexed.end();
    }
    return bundle;
  }
}
