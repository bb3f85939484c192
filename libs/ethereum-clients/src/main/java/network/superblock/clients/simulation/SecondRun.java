package network.superblock.clients.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import network.superblock.clients.execution.ExecutedTransaction;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.clients.execution.rpc.BlockSimulation.Call;
import network.superblock.clients.execution.rpc.CodeLookup;
import network.superblock.contracts.MailboxView;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/**
 * Repeats an untraced simulation in one request, to learn what its logs do not show: whether a call
 * has {@linkplain CaughtReverts caught a revert} or {@linkplain SpareGas lacked gas}, and what code
 * the paid accounts have afterwards.
 *
 * @param caughtIn the positions of the calls that have done either. Only the first is certain,
 *     because the later calls ran on another state
 * @param code the first word of the code of each requested account that has any
 */
record SecondRun(List<Integer> caughtIn, Map<Address, Bytes> code) {

  /**
   * Repeats the calls that have succeeded. Returns empty if the client rejects the request.
   *
   * @param calls the calls, with their legs' spare gas
   * @param first the results of the calls' first run
   */
  static Optional<SecondRun> of(
      BlockSimulation block,
      MailboxView mailbox,
      List<Call> calls,
      List<ExecutedTransaction> first,
      List<Address> accounts) {
    if (accounts.size() > CodeLookup.MAX_ACCOUNTS) {
      return Optional.empty();
    }
    var succeeded =
        IntStream.range(0, calls.size())
            .filter(i -> !first.get(i).summary().failed())
            .boxed()
            .toList();
    var again = new ArrayList<>(succeeded.stream().map(calls::get).toList());
    var overrides = new HashMap<>(new CaughtReverts(block, mailbox).code());
    if (!accounts.isEmpty()) {
      again.add(CodeLookup.call(accounts));
      overrides.putAll(CodeLookup.CODE);
    }
    return block
        .runUntraced(again, overrides)
        .filter(second -> accounts.isEmpty() || !second.getLast().summary().failed())
        .map(second ->
            new SecondRun(
                IntStream.range(0, succeeded.size())
                    .filter(i -> gasOf(second.get(i)) != gasOf(first.get(succeeded.get(i))))
                    .mapToObj(succeeded::get)
                    .toList(),
                accounts.isEmpty()
                    ? Map.of()
                    : CodeLookup.read(accounts, second.getLast().summary().output())));
  }

  private static long gasOf(ExecutedTransaction transaction) {
    return transaction.summary().gasUsed();
  }
}
