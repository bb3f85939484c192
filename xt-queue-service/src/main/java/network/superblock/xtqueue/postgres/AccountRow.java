package network.superblock.xtqueue.postgres;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.api.xt.LegCalls.ContractAddresses;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.RoutedCall;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.xtqueue.xt.RollupContracts;

/** A row of the table {@code xt_account} that comes from a leg's logs. */
record AccountRow(Address account, Role role) {

  enum Role {
    USER,
    CALLED,
    PAID
  }

  /** The limit on accounts indexed per leg. It applies separately to logs and transactions. */
  static final int MAX_PER_LEG = 32;

  /** The limit on the paid accounts that are indexed per leg. */
  private static final int MAX_PAID = 128;

  /** For each event that says who is paid, the topic that names the account. */
  private static final Map<Hash32, Integer> PAYEE_TOPICS =
      Map.of(
          topicOf("Transfer(address,address,uint256)"), 2,
          topicOf("TransferSingle(address,address,address,uint256,uint256)"), 3,
          topicOf("TransferBatch(address,address,address,uint256[],uint256[])"), 3,
          topicOf("TokensReceived(uint256,address,address,uint256)"), 3,
          topicOf("Exchanged(address,address,uint256,uint256)"), 2);

  /**
   * Lists the accounts that a leg's logs name. Any contract can emit any event, so only the logs of
   * the network's own contracts name users and calls. Any token can say whom it has paid.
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
    var named =
        Stream.concat(
            users.map(user -> new AccountRow(user, Role.USER)),
            Stream.concat(apps, targets).map(called -> new AccountRow(called, Role.CALLED)));
    var paid =
        logs.stream()
            .flatMap(log -> payeeOf(log).stream())
            .map(it -> new AccountRow(it, Role.PAID));
    return Stream.concat(named.distinct().limit(MAX_PER_LEG), paid.distinct().limit(MAX_PAID))
        .toList();
  }

  private static Optional<Address> payeeOf(ContractLog log) {
    return log.topics().stream()
        .findFirst()
        .map(PAYEE_TOPICS::get)
        .filter(index -> index < log.topics().size())
        .map(index -> new Address(log.topics().get(index).bytes().slice(12, 32)))
        .filter(it -> !it.equals(Address.ZERO));
  }

  private static Hash32 topicOf(String event) {
    return Keccak256.hash(Bytes.of(event.getBytes(StandardCharsets.US_ASCII)));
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
