package network.superblock.sequencer.building;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.superblock.contracts.MailboxView;
import network.superblock.contracts.Revert;
import network.superblock.ethereum.block.CallFrame;
import network.superblock.ethereum.block.Receipt;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.VoteRefusal;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;
import network.superblock.protocol.sequencer.TopXt;

/** Reads the results of a block's xTs from its call traces and receipts. */
final class LegResultReader {

  private final MailboxView mailbox;
  private final CoordinatorAccount coordinator;

  LegResultReader(CoordinatorAccount coordinator) {
    this.mailbox = new MailboxView(coordinator.chain(), coordinator.mailbox());
    this.coordinator = coordinator;
  }

  /** Returns one result for each xT, in order. It needs traces only if a transaction has failed. */
  List<SimulationResult> of(
      List<TopXt> top, List<CallFrame> traces, List<Receipt> receipts, BigInteger baseFee) {
    var results = new ArrayList<SimulationResult>();
    var begin = 0;
    for (var xt : top) {
      results.add(of(xt, begin, traces, receipts, baseFee));
      begin += 1 + xt.leg().transactions().size();
    }
    return results;
  }

  private SimulationResult of(
      TopXt xt, int begin, List<CallFrame> traces, List<Receipt> receipts, BigInteger baseFee) {
    if (!receipts.get(begin).succeeded()) {
      return new Failed(refusal(VoteRefusal.Cause.MAILBOX_FAILED, traces.get(begin)));
    }
    var end = begin + 1 + xt.leg().transactions().size();
    for (var i = begin + 1; i < end; i++) {
      if (receipts.get(i).succeeded()) {
        continue;
      }
      var missing = mailbox.missingReadOf(traces.get(i));
      if (missing.isEmpty()) {
        var index = i - begin - 1;
        return new Failed(
            refusal(VoteRefusal.Cause.EXECUTION_FAILED, traces.get(i))
                .withTransaction(index, xt.leg().transactions().get(index)));
      }
      var written = writes(receipts.subList(begin, end));
      written.addAll(missing.get().writesBefore());
      return new MissingMessage(missing.get().header(), written);
    }
    var gasUsed =
        IntStream.range(begin + 1, end)
            .mapToObj(
                i -> receipts.get(i).cumulativeGasUsed() - receipts.get(i - 1).cumulativeGasUsed())
            .toList();
    return coordinator
        .checkTips(xt, gasUsed, baseFee)
        .<SimulationResult>map(Failed::new)
        .orElseGet(() -> new Succeeded(accessesOf(receipts.subList(begin, end))));
  }

  private List<MailboxAccess> accessesOf(List<Receipt> receipts) {
    return receipts.stream()
        .flatMap(receipt -> mailbox.accessesOf(receipt.logs()).stream())
        .toList();
  }

  /** Returns the messages that the legs wrote. A failed leg has no logs. */
  private List<MailboxMessage> writes(List<Receipt> receipts) {
    var written = new ArrayList<MailboxMessage>();
    for (var access : accessesOf(receipts)) {
      if (access instanceof Written(var message)) {
        written.add(message);
      }
    }
    return written;
  }

  /** A transaction that ran out of gas returns no data, so only the client can say why. */
  private static VoteRefusal refusal(VoteRefusal.Cause cause, CallFrame transaction) {
    var output = transaction.output();
    var words = output.isEmpty() ? transaction.failure().orElse("") : Revert.of(output).text();
    return new VoteRefusal(cause, words).withRevertData(output);
  }
}
