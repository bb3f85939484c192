package network.superblock.clients.simulation;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.INVALID_TRANSACTION;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.MAILBOX_FAILED;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.clients.execution.ExecutedTransaction;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.clients.execution.rpc.BlockSimulation.Call;
import network.superblock.contracts.MailboxView;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.TransactionDecoding;
import network.superblock.protocol.binding.SponsoredTxForm;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.BundleRound;
import network.superblock.protocol.planning.BundleRound.SignedLeg;
import network.superblock.protocol.planning.Payees;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.planning.SimulatedLeg.CallResult;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.simulation.SimulateLegRequest;

/**
 * Simulates one rollup's legs of a bundle with {@code eth_simulateV1}, and repeats them in a {@link
 * SecondRun} if any succeeds. It checks nonces only for sponsored transactions, since the queue
 * checks all others. Thread-safe. See docs/spec/queue.md, "Plans".
 */
public final class BundleSimulator {

  private sealed interface PreparedLeg {}

  /**
   * A leg that takes part in the simulation. Its calls begin with the coordinator's call that
   * delivers the leg's mailbox messages.
   */
  private record Included(List<Call> calls) implements PreparedLeg {}

  /** A leg that is excluded from the simulation because it cannot be valid in this block. */
  private record Excluded(VoteRefusal refusal) implements PreparedLeg {}

  /** A leg that has succeeded, with its position in the bundle and the range of its calls. */
  private record SucceededLeg(int position, int start, int end, LegPayments payments) {}

  private final MailboxView mailbox;
  private final DecodedTransactions transactions;

  public BundleSimulator(ChainId chain, Address mailbox) {
    this.mailbox = new MailboxView(chain, mailbox);
    this.transactions = new DecodedTransactions(chain);
  }

  /** Sums the gas limits of legs, except those above the per-leg gas cap, which never run. */
  public static long gasLimitOf(List<SignedLeg> legs) {
    return legs.stream()
        .mapToLong(leg -> LegBudget.gasLimitOf(leg.transactions()))
        .filter(gas -> gas <= LegBudget.GAS_LIMITS)
        .sum();
  }

  /**
   * Simulates a bundle's legs on one rollup, after the xTs that are already committed for the next
   * block. If the bundle has a single leg and the execution client rejects it, a trace finds the
   * reason.
   *
   * @param block an unused simulation of the block that the bundle would enter
   * @return one result per leg; empty if the client rejects the whole request
   * @throws network.superblock.service.lifecycle.UnavailableException if the client does not
   *     respond
   * @throws network.superblock.ethereum.jsonrpc.JsonRpcException if it lacks the parent's state
   */
  public Optional<List<SimulatedLeg>> run(BlockSimulation block, BundleRound round) {
    var calls = new ArrayList<Call>();
    round.draft().forEach(leg -> calls.addAll(callsOf(prepare(leg, round.block()))));
    var ofDraft = calls.size();
    var legs = withValidSponsoredTxs(block, round, calls);
    legs.forEach(leg -> calls.addAll(callsOf(leg)));
    if (calls.size() == ofDraft) {
      return Optional.of(read(round, legs, List.of()));
    }
    return block
        .runUntraced(calls)
        .flatMap(all ->
            checked(
                block,
                round,
                calls,
                all,
                legs,
                read(round, legs, all.subList(ofDraft, all.size()))))
        .or(() -> traceIfAlone(block, round));
  }

  /**
   * Prepares a bundle's legs for simulation. Excludes a leg if its sponsored transaction has the
   * wrong nonce, or if that transaction's sender has another one in the bundle. Otherwise a sponsor
   * could use a user's transaction to make that user's own xT abort and be penalized.
   */
  private List<PreparedLeg> withValidSponsoredTxs(
      BlockSimulation block, BundleRound round, List<Call> draft) {
    var legs = new ArrayList<PreparedLeg>();
    var sponsoredTxs = new TreeMap<Integer, Call>();
    var senders = new HashSet<Address>();
    for (var leg : round.legs()) {
      var prepared = prepareNew(leg, round.block());
      var calls = new ArrayList<>(callsOf(prepared));
      if (!calls.isEmpty() && SponsoredTxForm.hasSponsoredTx(leg.transactions())) {
        sponsoredTxs.put(legs.size(), calls.removeLast());
      }
      calls.forEach(call -> senders.add(call.sender()));
      legs.add(prepared);
    }
    sponsoredTxs.forEach((position, sponsoredTx) -> {
      var sender = sponsoredTx.sender();
      var next = block.nonce(sender);
      for (var call : draft) {
        var before = call.sender().equals(sender) ? next + 1 : next;
        next = call.body().nonceAfterAuthorizations(round.chain(), sender, before);
      }
      if (sponsoredTx.body().nonce() != next || !senders.add(sender)) {
        var invalid =
            new VoteRefusal(
                INVALID_TRANSACTION, "the sponsored transaction's nonce is not free, or not next");
        legs.set(
            position,
            new Excluded(
                withTransaction(round.legs().get(position), invalid, SponsoredTxForm.INDEX)));
      }
    });
    return legs;
  }

  private static List<Call> callsOf(PreparedLeg leg) {
    return leg instanceof Included(var calls) ? calls : List.of();
  }

  private PreparedLeg prepareNew(SignedLeg leg, AnnouncedBlock block) {
    var prepared = prepare(leg, block);
    return block
        .objectionTo(leg.partners().size(), leg.inbox(), leg.transactions())
        .filter(_ -> prepared instanceof Included)
        .<PreparedLeg>map(Excluded::new)
        .orElse(prepared);
  }

  private PreparedLeg prepare(SignedLeg leg, AnnouncedBlock block) {
    var overBudget = LegBudget.checkGasLimits(LegBudget.gasLimitOf(leg.transactions()));
    if (overBudget.isPresent()) {
      return new Excluded(overBudget.get());
    }
    var calls = new ArrayList<Call>();
    calls.add(LegSimulator.begin(block, mailbox.mailbox(), leg.xt(), leg.partners(), leg.inbox()));
    for (var index = 0; index < leg.transactions().size(); index++) {
      switch (transactions.decode(leg.transactions().get(index))) {
        case TransactionDecoding.Refused refused -> {
          var invalid = new VoteRefusal(INVALID_TRANSACTION, refused.message());
          return new Excluded(withTransaction(leg, invalid, index));
        }
        case TransactionDecoding.Decoded(var signed) -> {
          var underpriced = LegSimulator.checkFees(signed.body(), block.baseFee());
          if (underpriced.isPresent()) {
            return new Excluded(withTransaction(leg, underpriced.get(), index));
          }
          calls.add(new Call(signed.sender(), signed.body()));
        }
      }
    }
    return new Included(calls);
  }

  /**
   * Adds the payees to the legs that have succeeded, and refuses the first one that has caught a
   * revert. The planner simulates the legs after that one again. Returns empty if the client
   * rejects the second run.
   *
   * @param calls the draft's calls, and then those of the legs
   */
  private Optional<List<SimulatedLeg>> checked(
      BlockSimulation block,
      BundleRound round,
      List<Call> calls,
      List<ExecutedTransaction> executed,
      List<PreparedLeg> legs,
      List<SimulatedLeg> responses) {
    var succeeded = new ArrayList<SucceededLeg>();
    var end = calls.size();
    for (var position = legs.size() - 1; position >= 0; position--) {
      var start = end - callsOf(legs.get(position)).size();
      if (responses.get(position).result() instanceof SimulationResult.Succeeded) {
        var senders = calls.subList(start + 1, end).stream().map(Call::sender).toList();
        succeeded.addFirst(
            new SucceededLeg(
                position,
                start,
                end,
                new LegPayments(mailbox, senders, executed.subList(start + 1, end))));
      }
      end = start;
    }
    if (succeeded.isEmpty()) {
      return Optional.of(responses);
    }
    var receivers =
        succeeded.stream().flatMap(leg -> leg.payments().receivers().stream()).distinct().toList();
    var again = new ArrayList<>(calls.subList(0, succeeded.getLast().end()));
    for (var leg : succeeded) {
      var spare = SpareGas.of(round.legs().get(leg.position()).transactions());
      again.subList(leg.start() + 1, leg.end()).replaceAll(spare::addTo);
    }
    return SecondRun.of(block, mailbox, again, executed, receivers)
        .map(second -> completed(responses, succeeded, second));
  }

  private static List<SimulatedLeg> completed(
      List<SimulatedLeg> responses, List<SucceededLeg> succeeded, SecondRun second) {
    var completed = new ArrayList<>(responses);
    for (var leg : succeeded) {
      var it = responses.get(leg.position());
      completed.set(
          leg.position(),
          leg.payments()
              .objection()
              .map(LegSimulator::refused)
              .orElseGet(() ->
                  new SimulatedLeg(
                      it.result(),
                      it.transactions(),
                      it.traced(),
                      it.logs(),
                      leg.payments().payees(second.code()))));
    }
    var caught =
        new SimulatedLeg(new SimulationResult.Failed(CaughtReverts.UNNAMED), List.of(), false);
    succeeded.stream()
        .filter(leg ->
            second.caughtIn().stream().anyMatch(call -> call >= leg.start() && call < leg.end()))
        .findFirst()
        .ifPresent(leg -> completed.set(leg.position(), caught));
    return completed;
  }

  private List<SimulatedLeg> read(
      BundleRound round, List<PreparedLeg> legs, List<ExecutedTransaction> executed) {
    var responses = new ArrayList<SimulatedLeg>();
    var next = 0;
    for (var position = 0; position < legs.size(); position++) {
      switch (legs.get(position)) {
        case Excluded(var refusal) -> responses.add(LegSimulator.refused(refusal));
        case Included(var calls) -> {
          var own = executed.subList(next, next + calls.size());
          responses.add(read(round.legs().get(position), round.block(), own));
          next += calls.size();
        }
      }
    }
    return responses;
  }

  private SimulatedLeg read(SignedLeg leg, AnnouncedBlock block, List<ExecutedTransaction> calls) {
    var begin = calls.getFirst().summary();
    if (begin.failed()) {
      return LegSimulator.refused(begin.refusal(MAILBOX_FAILED));
    }
    var ran = upToFirstFailure(calls.subList(1, calls.size()));
    var overBudget =
        LegResultReader.overBudget(ran.stream().map(ExecutedTransaction::summary).toList());
    if (overBudget.isPresent()) {
      return LegSimulator.refused(overBudget.get());
    }
    var result =
        new LegResultReader(
                mailbox, leg.inbox().size(), (why, index) -> withTransaction(leg, why, index))
            .readUntraced(ran);
    if (!(result instanceof SimulationResult.Succeeded)) {
      return new SimulatedLeg(result, List.of(), false);
    }
    var logs = LogsDigest.of(ran.stream().flatMap(each -> each.logs().stream()).toList());
    return LegSimulator.checkTips(block, leg.partners(), leg.inbox(), leg.transactions(), ran)
        .map(unpaid -> new SimulatedLeg(new SimulationResult.Failed(unpaid), List.of(), false))
        .orElseGet(() ->
            new SimulatedLeg(
                result, ran.stream().map(this::brief).toList(), false, logs, Payees.NONE));
  }

  /**
   * Truncates a leg's results after its first failed transaction. The client also runs the later
   * ones, but their results are meaningless.
   */
  private static List<ExecutedTransaction> upToFirstFailure(List<ExecutedTransaction> leg) {
    var succeeded = (int) leg.stream().takeWhile(each -> !each.summary().failed()).count();
    return leg.subList(0, Math.min(succeeded + 1, leg.size()));
  }

  private Optional<List<SimulatedLeg>> traceIfAlone(BlockSimulation block, BundleRound round) {
    if (round.legs().size() > 1 || !round.draft().isEmpty()) {
      return Optional.empty();
    }
    var alone = SimulateLegRequest.alone(round, round.legs().getFirst());
    var traced = new LegSimulator(block, mailbox.mailbox(), alone).run();
    var results =
        traced.transactions().stream().map(it -> brief(it.gasUsed(), it.usedMailbox())).toList();
    return Optional.of(
        List.of(new SimulatedLeg(traced.result(), results, true, traced.logs(), traced.payees())));
  }

  private CallResult brief(ExecutedTransaction ran) {
    return brief(ran.summary().gasUsed(), !mailbox.accessesOf(ran.logs()).isEmpty());
  }

  private static CallResult brief(long gasUsed, boolean usedMailbox) {
    return new CallResult(gasUsed, usedMailbox, Bytes.EMPTY, List.of(), /* cut= */ true);
  }

  private static VoteRefusal withTransaction(SignedLeg leg, VoteRefusal refusal, int index) {
    return refusal.withTransaction(index, leg.transactions().get(index));
  }
}
