package network.superblock.xtqueue.postgres;

import java.util.List;
import java.util.stream.Stream;
import network.superblock.api.xt.LegCalls.ContractAddresses;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.RoutedCall;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.xtqueue.xt.RollupContracts;

/** A row of the table {@code xt_account} that comes from a leg's logs. */
record AccountRow(Address account, Role role) {

  enum Role {
    USER,
    CALLED
  }

  /** The limit on accounts indexed per leg. It applies separately to logs and transactions. */
  static final int MAX_PER_LEG = 32;

  /**
   * Lists the accounts that a leg's logs name. Any contract can emit any event, so only the logs of
   * the network's own contracts count.
   */
  static List<AccountRow> of(ChainId chain, LegResult leg, ContractAddresses contracts) {
    var logs = leg.transactions().stream().flatMap(each -> each.logs().stream()).toList();
    var orders =
        logs.stream()
            .filter(log ->
                contracts.versions().stream().anyMatch(it -> it.orders().equals(log.contract())))
            .toList();
    var users = orders.stream().flatMap(log -> OrdersContract.userOf(log).stream());
    var apps = orders.stream().flatMap(log -> OrdersContract.appOf(log).stream());
    var targets =
        logs.stream()
            .filter(log -> log.contract().equals(contracts.mailbox()))
            .flatMap(log -> servedCalls(chain, log, contracts).stream())
            .flatMap(call -> Stream.of(call.app(), call.target()));
    return Stream.concat(
            users.map(user -> new AccountRow(user, Role.USER)),
            Stream.concat(apps, targets).map(called -> new AccountRow(called, Role.CALLED)))
        .distinct()
        .limit(MAX_PER_LEG)
        .toList();
  }

  private static List<RoutedCall> servedCalls(
      ChainId chain, ContractLog log, ContractAddresses contracts) {
    try {
      var event = MailboxEvent.read(chain, log.topics(), log.data());
      return event.orElse(null) instanceof MailboxAccess.Consumed(var message)
          ? RollupContracts.callsIn(message, contracts)
          : List.of();
    } catch (MalformedAbiException _) {
      return List.of();
    }
  }
}
