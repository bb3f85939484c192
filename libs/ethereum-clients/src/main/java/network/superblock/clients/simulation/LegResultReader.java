package network.superblock.clients.simulation;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.CallWatch;
import network.superblock.clients.execution.ExecutedTransaction;
import network.superblock.clients.execution.TracedTransaction;
import network.superblock.contracts.MailboxView;
import network.superblock.contracts.MailboxView.MissingRead;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;

/**
 * Determines whether an executed leg succeeded, failed, or is waiting for a message. The leg's
 * first failed mailbox {@code read} decides the result, even if a contract caught the revert. See
 * docs/spec/sequencer.md, "Executing a leg".
 */
public final class LegResultReader {

  private final MailboxView mailbox;
  private final int delivered;
  private final BiFunction<VoteRefusal, Integer, VoteRefusal> withTransaction;
  private final List<MailboxAccess> accesses = new ArrayList<>();
  private int index;
  private int traces;

  /**
   * Creates a reader that derives a leg's result from its executed transactions.
   *
   * @param delivered how many messages the coordinator delivered to the mailbox for the leg
   * @param withTransaction takes a reason to abort and the index of the failed transaction, and
   *     returns a reason that names that transaction
   */
  public LegResultReader(
      MailboxView mailbox,
      int delivered,
      BiFunction<VoteRefusal, Integer, VoteRefusal> withTransaction) {
    this.mailbox = mailbox;
    this.delivered = delivered;
    this.withTransaction = withTransaction;
  }

  /** Returns a reason to vote abort if a leg exceeds its limit on gas, calls or call data. */
  public static Optional<VoteRefusal> overBudget(List<CallSummary> leg) {
    return LegBudget.checkWork(
        leg.stream().mapToLong(CallSummary::gasUsed).sum(),
        leg.stream().mapToLong(CallSummary::calls).sum(),
        leg.stream().mapToLong(it -> it.inputBytes() + it.output().size()).sum());
  }

  /**
   * Derives a leg's result from the traces of its transactions. Stops at the first transaction that
   * fails, or that tries to read a mailbox message that has not been delivered.
   */
  public SimulationResult read(List<TracedTransaction> leg) {
    for (index = 0; index < leg.size(); index++) {
      var end = next(leg.get(index));
      if (end.isPresent()) {
        return end.get();
      }
    }
    return new Succeeded(accesses);
  }

  /**
   * Derives a leg's result without tracing it. Uses the revert data if one of its transactions
   * failed, and otherwise the mailbox's events.
   */
  SimulationResult readUntraced(List<ExecutedTransaction> leg) {
    for (index = 0; index < leg.size(); index++) {
      var summary = leg.get(index).summary();
      if (summary.failed()) {
        return mailbox
            .missingReadIn(summary.output())
            .map(this::waiting)
            .orElseGet(() -> reverted(summary));
      }
      accesses.addAll(mailbox.accessesOf(leg.get(index).logs()));
    }
    return new Succeeded(accesses);
  }

  /** Returns the position of the transaction at which the leg stopped, or else the leg's size. */
  int stoppedAt() {
    return index;
  }

  /** Processes a leg's next transaction. Returns a result if the leg cannot continue after it. */
  private Optional<SimulationResult> next(TracedTransaction transaction) {
    var summary = transaction.summary();
    var reads = summary.callsOf(MailboxView.READ);
    if (summary.failed()) {
      return Optional.of(afterFailure(transaction, reads));
    }
    var mayUseMailbox = reads > 0 || summary.callsOf(MailboxView.WRITE) > 0;
    var own = mayUseMailbox ? mailbox.accessesOf(transaction.logs()) : List.<MailboxAccess>of();
    // A successful mailbox read emits one event. If the transaction has more reads than events, a
    // contract may have caught a failed read, which only a trace can reveal.
    var end = reads == consumed(own) ? Optional.<SimulationResult>empty() : trace(transaction);
    accesses.addAll(own);

    return end;
  }

  private SimulationResult afterFailure(TracedTransaction transaction, long reads) {
    var summary = transaction.summary();
    // If the leg made exactly one more mailbox read than it was given messages, its revert data may
    // name the missing message. In that case no trace is needed.
    var isOnlyMissingRead = consumed(accesses) + reads == delivered + 1;
    var missingRead =
        isOnlyMissingRead ? mailbox.missingReadIn(summary.output()) : Optional.<MissingRead>empty();
    return missingRead
        .map(this::waiting)
        .or(() -> reads == 0 ? Optional.empty() : trace(transaction))
        .orElseGet(() -> reverted(summary));
  }

  private SimulationResult reverted(CallSummary summary) {
    return failed(summary.refusal(EXECUTION_FAILED));
  }

  /**
   * Traces a transaction to find its first failed mailbox read. Returns the leg's result if there
   * is such a read or a tracing limit is exceeded; otherwise empty.
   */
  private Optional<SimulationResult> trace(TracedTransaction transaction) {
    var tooMany = LegBudget.checkTraces(++traces);
    if (tooMany.isPresent()) {
      return tooMany.map(this::failed);
    }
    var reads =
        new CallWatch(mailbox.mailbox(), MailboxView.READ, LegBudget.CALLS, LegBudget.BYTES);
    return switch (transaction.watch(reads)) {
      case CallWatch.NoFailure _ -> Optional.empty();
      case CallWatch.OverLimit _ -> Optional.of(failed(LegBudget.untraceable()));
      case CallWatch.Failure(var reason, var output) ->
          mailbox
              .missingReadIn(output)
              .map(this::waiting)
              .or(() -> Optional.of(failed(readFailed(reason, output))));
    };
  }

  private static VoteRefusal readFailed(String reason, Bytes output) {
    return CallSummary.refusal(EXECUTION_FAILED, "a read failed: " + reason, output);
  }

  private SimulationResult waiting(MissingRead missingRead) {
    var written = new ArrayList<MailboxMessage>();
    for (var access : accesses) {
      if (access instanceof Written(var message)) {
        written.add(message);
      }
    }
    written.addAll(missingRead.writesBefore());
    return new MissingMessage(missingRead.header(), written);
  }

  private SimulationResult failed(VoteRefusal refusal) {
    return new Failed(withTransaction.apply(refusal, index));
  }

  private static long consumed(List<MailboxAccess> accesses) {
    return accesses.stream().filter(Consumed.class::isInstance).count();
  }
}
