package network.superblock.clients.simulation;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.CallWatch;
import network.superblock.clients.execution.TracedTransaction;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.MailboxView;
import network.superblock.contracts.Revert;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.MessageChecks;

/**
 * Finds out whether a successful transaction has caught a revert of the mailbox or the router. A
 * reverted call leaves no log, but it does use gas. So the transaction runs again, with copies of
 * the two contracts in which a revert uses all gas, and any difference in gas reveals the revert.
 * See docs/spec/queue.md, "Caught reverts".
 */
final class CaughtReverts {

  /** The refusal of a leg that has caught a revert whose data is unknown. */
  static final VoteRefusal UNNAMED = new VoteRefusal(EXECUTION_FAILED, MessageChecks.CAUGHT);

  private static final int PUSH1 = 0x60;
  private static final int PUSH32 = 0x7f;
  private static final int REVERT = 0xfd;
  private static final int INVALID = 0xfe;

  /** The changed code for each mailbox. Neither contract can be upgraded. */
  private static final Map<MailboxView, Map<Address, Bytes>> CODE = new ConcurrentHashMap<>();

  private final BlockSimulation block;
  private final MailboxView mailbox;
  private final Address router;

  CaughtReverts(BlockSimulation block, MailboxView mailbox) {
    this.block = block;
    this.mailbox = mailbox;
    this.router = CallRouterContract.address(mailbox.mailbox());
  }

  /** Returns the code overrides with which every revert of the two contracts uses all gas. */
  Map<Address, Bytes> code() {
    var known = CODE.get(mailbox);
    if (known != null) {
      return known;
    }
    var code =
        Map.of(
            mailbox.mailbox(),
            withoutRevert(block.code(mailbox.mailbox())),
            router,
            withoutRevert(block.code(router)));
    if (code.values().stream().noneMatch(Bytes::isEmpty)) {
      CODE.put(mailbox, code);
    }
    return code;
  }

  /** Replaces each REVERT by INVALID. Solidity ends the instructions with INVALID; data follows. */
  private static Bytes withoutRevert(Bytes original) {
    var code = original.toArray();
    var at = 0;
    while (at < code.length && Byte.toUnsignedInt(code[at]) != INVALID) {
      var opcode = Byte.toUnsignedInt(code[at]);
      if (opcode == REVERT) {
        code[at] = (byte) INVALID;
      }
      at += opcode >= PUSH1 && opcode <= PUSH32 ? opcode - PUSH1 + 2 : 1;
    }
    return Bytes.of(code);
  }

  /**
   * Refuses the simulation's last traced transaction if it has succeeded despite such a revert, or
   * despite a lack of gas. One more run finds both.
   */
  Optional<VoteRefusal> objectionToLast(
      BlockSimulation.Call call, TracedTransaction last, SpareGas spare) {
    var used = last.summary().gasUsed();
    if (last.summary().failed() || block.gasOfLastWith(spare.addTo(call), code()) == used) {
      return Optional.empty();
    }
    return Optional.of(
        block.gasOfLastWith(call, code()) == used ? SpareGas.NEEDED : refusalOf(last));
  }

  private VoteRefusal refusalOf(TracedTransaction transaction) {
    return firstFailure(transaction, router, CallRouterContract.LOOK_UP)
        .or(() -> firstFailure(transaction, mailbox.mailbox(), MailboxView.WRITE))
        .map(CaughtReverts::refusal)
        .orElse(UNNAMED);
  }

  /**
   * Returns a refusal if a transaction has hidden the error that requests a view, by catching it or
   * by reverting with an error of its own.
   */
  Optional<VoteRefusal> hiddenViewIn(TracedTransaction transaction) {
    var summary = transaction.summary();
    if (summary.failed() && requestsView(summary.output())) {
      return Optional.empty();
    }
    return firstFailure(transaction, router, CallRouterContract.LOOK_UP)
        .filter(CaughtReverts::requestsView)
        .map(output ->
            summary.failed() ? CallSummary.refusal(EXECUTION_FAILED, "", output) : refusal(output));
  }

  /**
   * Returns a refusal if a transaction returns the errors that request views, as Multicall3 does.
   * Its revert data has as many of them as fit, whereas a trace finds only the first.
   */
  static Optional<VoteRefusal> returnedViewsIn(CallSummary summary) {
    return CallRouterContract.missingViewsIn(summary.output()).stream()
        .distinct()
        .limit(CallRouterContract.MAX_VIEW_REQUESTS)
        .map(CallRouterContract::viewMissing)
        .reduce(Bytes::concat)
        .map(UNNAMED::withRevertData);
  }

  private static boolean requestsView(Bytes output) {
    return !CallRouterContract.missingViewsIn(output).isEmpty();
  }

  private static VoteRefusal refusal(Bytes output) {
    return UNNAMED
        .withDetail(MessageChecks.CAUGHT + ": " + Revert.of(output).text())
        .withRevertData(output);
  }

  private static Optional<Bytes> firstFailure(
      TracedTransaction transaction, Address contract, Bytes selector) {
    return transaction.summary().callsOf(selector) > 0
            && transaction.watch(
                    new CallWatch(contract, selector, LegBudget.CALLS, LegBudget.BYTES))
                instanceof CallWatch.Failure(_, var output)
        ? Optional.of(output)
        : Optional.empty();
  }
}
