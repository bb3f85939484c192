package network.superblock.xtqueue.domain.scheduler.planning;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.MessageChecks;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;

/** Tracks the simulation results of one leg during planning. */
final class PlannedLeg {

  /**
   * A leg's latest simulation.
   *
   * @param result the node's result, or a failure if the leg broke a rule for mailbox messages
   */
  record Run(Round round, SimulatedLeg response, SimulationResult result) {}

  private final Set<MailboxHeader> requested = new HashSet<>();
  private Optional<Run> last = Optional.empty();

  /** The leg's latest outgoing messages. A failed simulation leaves them unchanged. */
  private List<MailboxMessage> written;

  /** How many transactions at the leg's start are assumed to read no message. */
  int callsWithoutReads;

  private int rounds;
  private boolean isTraced;

  /**
   * Creates a leg's planning state, with an initial guess of the mailbox messages that it sends.
   */
  PlannedLeg(List<MailboxMessage> seeds) {
    this.written = seeds;
  }

  void recordRun(Round round, SimulatedLeg response) {
    var result =
        refusalOf(round, response.result())
            .<SimulationResult>map(Failed::new)
            .orElse(response.result());
    switch (result) {
      case Succeeded succeeded -> written = succeeded.written();
      case MissingMessage(var header, var before) -> {
        requested.add(header);
        written = before;
      }
      case Failed _ -> {}
    }
    last = Optional.of(new Run(round, response, result));
    isTraced |= round.traced() || response.traced();
    rounds++;
  }

  private Optional<VoteRefusal> refusalOf(Round round, SimulationResult result) {
    var chain = round.chain();
    return switch (result) {
      case Succeeded succeeded ->
          MessageChecks.checkWrites(chain, round.partners(), succeeded.written())
              .or(() -> MessageChecks.checkReads(round.inbox(), succeeded.consumed()))
              .or(() -> checkLostRead(round.inbox(), succeeded.consumed()));
      case MissingMessage(var header, var before) ->
          MessageChecks.checkWrites(chain, round.partners(), before)
              .or(() ->
                  MessageChecks.checkMissingMessage(
                      chain, round.partners(), round.inbox(), header));
      case Failed _ -> Optional.empty();
    };
  }

  /**
   * Rejects a leg that requested a message earlier but now leaves it unread, which means that it
   * read the message in a call that reverted.
   */
  private Optional<VoteRefusal> checkLostRead(
      List<MailboxMessage> inbox, List<MailboxMessage> consumed) {
    return inbox.stream()
        .filter(message -> requested.contains(message.header()) && !consumed.contains(message))
        .findFirst()
        .map(message ->
            new VoteRefusal(
                VoteRefusal.Cause.EXECUTION_FAILED,
                MessageChecks.MUST_REPEAT + "it no longer reads " + message.header().text()));
  }

  void forgetLastRound() {
    last = Optional.empty();
  }

  Optional<Run> last() {
    return last;
  }

  /** Returns the result of the leg's last simulation, if the result has the given type. */
  <R extends SimulationResult> Optional<R> lastResult(Class<R> kind) {
    return last.map(Run::result).filter(kind::isInstance).map(kind::cast);
  }

  List<MailboxMessage> written() {
    return written;
  }

  List<MailboxMessage> writtenTo(ChainId peer) {
    return written.stream().filter(it -> it.header().destination().equals(peer)).toList();
  }

  /** Returns the messages that the leg read in its last simulation, if that succeeded. */
  List<MailboxMessage> consumed() {
    return lastResult(Succeeded.class).map(Succeeded::consumed).orElse(List.of());
  }

  /**
   * Returns whether a transaction of the leg showed no mailbox access when last simulated. It may
   * have caught the revert from reading an undelivered message, as an ERC-4337 EntryPoint does. A
   * reverted read leaves no log.
   */
  boolean hasTransactionWithoutMessage() {
    return last.stream()
        .flatMap(run -> run.response().transactions().stream())
        .skip(callsWithoutReads)
        .anyMatch(transaction -> !transaction.usedMailbox());
  }

  int rounds() {
    return rounds;
  }

  boolean isTraced() {
    return isTraced;
  }
}
