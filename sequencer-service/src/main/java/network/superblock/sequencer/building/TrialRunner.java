package network.superblock.sequencer.building;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.superblock.clients.execution.BlockStart;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.simulation.LegResultReader;
import network.superblock.contracts.MailboxView;
import network.superblock.ethereum.jsonrpc.ResponseTooLargeException;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.sequencer.client.ClientAnswer;
import network.superblock.protocol.sequencer.client.ClientAnswer.TopRefused;
import network.superblock.protocol.sequencer.client.ClientCommand.Build;
import network.superblock.protocol.sequencer.client.TopXt;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Runs trials, and keeps each leg within its {@link LegBudget}. The client builds the block, sums
 * up its transactions, and imports it only if that is needed. Confined to one thread. See
 * docs/protocol.md, "Budgets".
 */
@Component
public final class TrialRunner {

  private final BlockBuilder builder;
  private final ExecutionClient client;
  private final CoordinatorAccount coordinator;
  private final MailboxView mailbox;
  private final InstantSource clock;

  /** A heavy leg may outlast its block. Its next trial then gets this answer without running. */
  private @Nullable TopRefused overBudget;

  /** A leg of the running bundle, whose {@code begin} has this index in the block. */
  private record Placed(TopXt xt, int begin) {
    int end() {
      return begin + 1 + xt.leg().transactions().size();
    }
  }

  public TrialRunner(
      BlockBuilder builder,
      ExecutionClient client,
      CoordinatorAccount coordinator,
      InstantSource clock) {
    this.builder = builder;
    this.client = client;
    this.coordinator = coordinator;
    this.mailbox = new MailboxView(coordinator.chain(), coordinator.mailbox());
    this.clock = clock;
  }

  /**
   * Runs a trial. A failure of the client becomes an answer.
   *
   * @param isWanted says whether the sequencer still waits for the answer
   * @return empty if the trial was given up, because it was replaced or would end after the block
   *     is due
   */
  public Optional<ClientAnswer> run(Build trial, BooleanSupplier isWanted) {
    var bundle = bundleOf(trial.top(), trial.attributes().depositCount());
    var known = overBudget;
    if (known != null && known.instance().equals(bundle.getFirst().xt().leg().instance())) {
      return Optional.of(known);
    }
    var refused =
        refuse(
            bundle,
            it -> LegBudget.toGasLimits(LegBudget.gasLimitOf(it.xt().leg().transactions())));
    if (refused.isPresent() || !isWanted.getAsBoolean()) {
      return refused;
    }
    try {
      return Optional.of(build(trial, bundle, isWanted));
    } catch (TrialBlock.TooLateException _) {
      return Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of(BlockBuilder.failed(trial, e));
    }
  }

  private ClientAnswer build(Build trial, List<Placed> bundle, BooleanSupplier isWanted) {
    var start = clock.instant();
    return builder.build(
        trial,
        payload -> {
          // Each further execution of these transactions takes about as long as the first one.
          var took = Duration.between(start, clock.instant());
          var due = trial.attributes().timestamp();
          BooleanSupplier hasTime =
              () -> isWanted.getAsBoolean() && !clock.instant().plus(took).isAfter(due);
          return refuseForGas(trial, bundle, payload)
              .orElseGet(() -> examine(trial, bundle, payload, hasTime));
        });
  }

  /** The header alone may show that the block has used too much gas. */
  private Optional<ClientAnswer> refuseForGas(Build trial, List<Placed> bundle, Payload block) {
    var header = block.header();
    var gasUsed = gasOfTop(trial, block);
    if (trial.top().size() > 1) {
      // xTs get half of the gas and of an OP rollup's DA footprint. The rest is for other users.
      return Math.max(gasUsed, header.blobGasUsed()) > header.gasLimit() / 2
          ? Optional.of(BlockBuilder.full(trial.top(), "xTs may use half of a block's gas"))
          : Optional.empty();
    }
    var all = block.block().transactions();
    var begin = all.get(bundle.getFirst().begin());
    var coordinators = LegBudget.gasLimitOf(List.of(begin, all.getLast()));
    return refuse(bundle, _ -> LegBudget.toWork(gasUsed - coordinators, 0, 0));
  }

  /** Anybody can send deposits, so their gas must not count against a leg. */
  private long gasOfTop(Build trial, Payload block) {
    return block.header().gasUsed() - builder.start(trial.attributes()).gasUsed();
  }

  private ClientAnswer examine(
      Build trial, List<Placed> bundle, Payload payload, BooleanSupplier hasTime) {
    // A late trial goes on if it may find a leg over its budget. That leg would be late each time.
    if (!hasTime.getAsBoolean() && gasOfTop(trial, payload) <= LegBudget.GAS_USED) {
      throw new TrialBlock.TooLateException();
    }
    List<CallSummary> summaries;
    try {
      summaries = client.trace(payload);
    } catch (ResponseTooLargeException _) {
      return BlockBuilder.full(trial.top(), "its transactions return too much data");
    }
    // A deposit may fail.
    var draft = summaries.subList(trial.attributes().depositCount(), bundle.getFirst().begin());
    if (draft.stream().anyMatch(CallSummary::failed)) {
      return new ClientAnswer.Failed("a committed xT fails in block " + payload.header().ref());
    }
    return refuse(
            bundle, it -> LegResultReader.overBudget(summaries.subList(it.begin() + 1, it.end())))
        .orElseGet(() -> {
          var block = new TrialBlock(client, payload, hasTime);
          var prices = builder.start(trial.attributes());
          var results = bundle.stream().map(it -> result(it, summaries, block, prices)).toList();
          return results.stream().allMatch(SimulationResult.Succeeded.class::isInstance)
              ? builder.proven(trial, payload, block.receipts(), results)
              : BlockBuilder.unproven(payload, results);
        });
  }

  private SimulationResult result(
      Placed leg, List<CallSummary> summaries, TrialBlock block, BlockStart prices) {
    for (var call : List.of(summaries.get(leg.begin()), summaries.getLast())) {
      if (call.failed()) {
        return new SimulationResult.Failed(LegResultReader.mailboxFailed(call));
      }
    }
    var xt = leg.xt();
    var reader =
        new LegResultReader(
            mailbox,
            xt.inbox().size(),
            (refusal, i) -> refusal.withTransaction(i, xt.leg().transactions().get(i)));
    var result =
        reader.read(
            IntStream.range(leg.begin() + 1, leg.end())
                .mapToObj(i -> block.transaction(i, summaries.get(i)))
                .toList());
    if (!(result instanceof SimulationResult.Succeeded)) {
      return result;
    }
    var gasUsed =
        summaries.subList(leg.begin() + 1, leg.end()).stream().map(CallSummary::gasUsed).toList();
    return coordinator
        .checkTips(xt.leg().peers().size(), xt.inbox(), xt.leg().transactions(), gasUsed, prices)
        .<SimulationResult>map(SimulationResult.Failed::new)
        .orElse(result);
  }

  /** Blames every leg of the bundle that is over its budget, and remembers that. */
  private Optional<ClientAnswer> refuse(
      List<Placed> bundle, Function<Placed, Optional<VoteRefusal>> check) {
    var refusals = new ArrayList<VoteRefusal>();
    var blamed = new ArrayList<XtId>();
    for (var leg : bundle) {
      check
          .apply(leg)
          .ifPresent(refusal -> {
            refusals.add(refusal);
            blamed.add(leg.xt().leg().xt());
          });
    }
    if (refusals.isEmpty()) {
      return Optional.empty();
    }
    var refused =
        new TopRefused(bundle.getFirst().xt().leg().instance(), refusals.getFirst(), blamed);
    overBudget = refused;
    return Optional.of(refused);
  }

  /** The running bundle is the last instance of the top. The draft comes before it. */
  private static List<Placed> bundleOf(List<TopXt> top, int deposits) {
    var bundle = new ArrayList<Placed>();
    var begin = deposits;
    for (var xt : top) {
      var placed = new Placed(xt, begin);
      if (xt.leg().instance().equals(top.getLast().leg().instance())) {
        bundle.add(placed);
      }
      begin = placed.end();
    }
    return bundle;
  }
}
