package network.superblock.clients.simulation;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.superblock.clients.execution.ExecutedTransaction;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.AssetTransfer;
import network.superblock.contracts.MailboxView;
import network.superblock.contracts.Multicall3;
import network.superblock.contracts.NetworkAccounts;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.Payees;
import network.superblock.protocol.planning.Payees.Kind;
import network.superblock.protocol.planning.Payees.Payee;
import network.superblock.protocol.scp.MessageChecks;

/**
 * Finds in a successful leg's logs which accounts keep ether or tokens, and says what those
 * accounts are. Funds that only pass through an account do not count. See docs/spec/queue.md,
 * "Receivers".
 */
final class LegPayments {

  /** The highest address of a precompile, that of EIP-7951. The bridge has the same limit. */
  private static final Address LAST_PRECOMPILE = Address.fromHex("%040x".formatted(0x100));

  private record Holding(Address asset, Address holder) {}

  private final ChainId chain;
  private final NetworkAccounts network;
  private final List<AppContracts> versions;
  private final Map<Holding, BigInteger> gains = new LinkedHashMap<>();
  private final Set<Holding> deposited = new HashSet<>();
  private final Set<Address> executors = new LinkedHashSet<>();

  /** The accounts that sign, bridge or order in this leg. */
  private final Set<Address> users;

  /** The versions of the bridge that log anything in this leg. */
  private final Set<Address> usedBridges;

  private final List<Address> receivers;

  /** Reads the logs of a leg whose transactions have these senders. */
  LegPayments(
      MailboxView mailbox, List<Address> senders, List<? extends ExecutedTransaction> executed) {
    this.chain = mailbox.chain();
    this.network = NetworkAccounts.of(mailbox.mailbox());
    this.versions = AppContracts.all(mailbox.mailbox());
    this.users = new HashSet<>(senders);
    var logs = executed.stream().flatMap(it -> it.logsAndEtherTransfers().stream()).toList();
    this.usedBridges =
        versions.stream()
            .map(AppContracts::bridge)
            .filter(bridge -> logs.stream().anyMatch(log -> log.contract().equals(bridge)))
            .collect(Collectors.toSet());
    logs.forEach(this::record);
    this.receivers =
        gains.entrySet().stream()
            .filter(gain -> gain.getValue().signum() > 0 && !deposited.contains(gain.getKey()))
            .map(gain -> gain.getKey().holder())
            .filter(holder -> !senders.contains(holder))
            .distinct()
            .toList();
  }

  private void record(ContractLog log) {
    AssetTransfer.of(log).ifPresent(this::record);
    versions.forEach(version -> record(log, version));
  }

  private void record(ContractLog log, AppContracts version) {
    AssetTransfer.depositIn(log, version.bridge())
        .ifPresent(deposit -> {
          deposited.add(new Holding(deposit.asset(), deposit.to()));
          users.add(deposit.from());
        });
    if (log.contract().equals(version.orders())) {
      OrdersContract.userOf(log)
          .ifPresent(user -> {
            users.add(user);
            executors.add(version.executorOf(user));
          });
    }
  }

  private void record(AssetTransfer transfer) {
    var from = new Holding(transfer.asset(), transfer.from());
    var to = new Holding(transfer.asset(), transfer.to());
    if (transfer.asset().equals(AssetTransfer.ETHER)) {
      gains.merge(from, transfer.amount().negate(), BigInteger::add);
      gains.merge(to, transfer.amount(), BigInteger::add);
      return;
    }
    // The amounts that tokens log need not add up, because of fees and rebasing. So an account
    // keeps a token unless it sends some of it afterwards.
    gains.remove(from);
    var isBurn = transfer.to().equals(Address.ZERO);
    // Some tokens mint a second token to each account whose balance changes, such as the bridge.
    var isReward = transfer.from().equals(Address.ZERO) && usedBridges.contains(transfer.to());
    if (!isBurn && !isReward) {
      gains.put(to, transfer.amount());
    }
  }

  /** Refuses a leg with more payees than the queue checks. Such a leg has no {@link #payees}. */
  Optional<VoteRefusal> objection() {
    return receivers.size() > Payees.MAX || executors.size() > Payees.MAX
        ? MessageChecks.refusal(
            VoteRefusal.Cause.EXECUTION_FAILED,
            "%s: a leg may pay at most %d accounts; split it"
                .formatted(MessageChecks.UNCHECKED_PAYMENT, Payees.MAX))
        : Optional.empty();
  }

  /** Returns the accounts whose code {@link #payees} needs. */
  List<Address> receivers() {
    return objection().isEmpty() ? receivers : List.of();
  }

  /** Classifies the receivers, given the start of their code after the leg. */
  Payees payees(Map<Address, Bytes> code) {
    var ownAccounts =
        receivers.stream().allMatch(code::containsKey)
            ? List.<Address>of()
            : users.stream()
                .flatMap(user -> versions.stream().map(it -> it.accountOf(chain, user)))
                .toList();
    return new Payees(
        receivers.stream()
            .map(it -> new Payee(it, kindOf(it, code.getOrDefault(it, Bytes.EMPTY), ownAccounts)))
            .toList(),
        executors.stream().map(it -> network.proxyOf(chain, it)).toList());
  }

  private Kind kindOf(Address account, Bytes code, List<Address> ownAccounts) {
    if (account.compareTo(LAST_PRECOMPILE) <= 0) {
      return Kind.RESERVED_ADDRESS;
    }
    if (network.isNetworkContract(account)) {
      return Kind.NETWORK_CONTRACT;
    }
    if (account.equals(Multicall3.ADDRESS)) {
      return Kind.MULTICALL;
    }
    if (executors.contains(account)) {
      return Kind.EXECUTOR;
    }
    if (code.isEmpty()) {
      return ownAccounts.contains(account) ? Kind.REMOTE_ACCOUNT_AT_HOME : Kind.WITHOUT_CODE;
    }
    return network.isWrapper(code) ? Kind.WRAPPED_TOKEN : Kind.OTHER_CONTRACT;
  }
}
