package network.superblock.xtqueue.simulation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.clients.execution.rpc.CodeLookup;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.HomeTransfer;
import network.superblock.contracts.NetworkAccounts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.xtqueue.LeavingRollups;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.domain.scheduler.planning.DepositRule;
import network.superblock.xtqueue.domain.scheduler.planning.PayoutRule;
import network.superblock.xtqueue.domain.scheduler.planning.PayoutRule.Shortfall;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;
import network.superblock.xtqueue.domain.scheduler.planning.ReceiverRule;
import network.superblock.xtqueue.xt.RollupContracts;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Reads what the {@link ReceiverRule}, the {@link DepositRule} and the {@link PayoutRule} need to
 * know, and applies them to xTs whose planning is complete. Thread-safe.
 */
@Component
final class PaymentChecks {

  /** The first byte of an EIP-7702 account's code. No contract's code starts with it (EIP-3541). */
  private static final byte DELEGATION = (byte) 0xef;

  /** Bounds the gas of a probe, which runs the token's own code. */
  private static final long PROBE_GAS = 1_000_000;

  private static final int CONCURRENT_PROBES = 4;

  private final PlanningNodes nodes;
  private final RollupMailboxes mailboxes;
  private final RollupContracts contracts;
  private final LeavingRollups rollups;

  PaymentChecks(
      PlanningNodes nodes,
      RollupMailboxes mailboxes,
      RollupContracts contracts,
      LeavingRollups rollups) {
    this.nodes = nodes;
    this.mailboxes = mailboxes;
    this.contracts = contracts;
    this.rollups = rollups;
  }

  /**
   * Makes each of these xTs fail that would lose a payment. It takes one request for each rollup on
   * which a receiver may be a contract, and one for each token that goes home without a minimum.
   *
   * @param onFailure converts the failure of a rollup's request
   */
  Mono<Void> apply(
      List<Planner> xts, Requester requester, BiFunction<ChainId, Throwable, Throwable> onFailure) {
    return Flux.defer(() -> Flux.fromIterable(ReceiverRule.accountsToLookUp(xts).entrySet()))
        .flatMap(it ->
            contractsAmong(it.getKey(), List.copyOf(it.getValue()), requester)
                .onErrorMap(failure -> onFailure.apply(it.getKey(), failure))
                .map(found -> Map.entry(it.getKey(), found)))
        .collectMap(Map.Entry::getKey, Map.Entry::getValue)
        .doOnNext(withCode ->
            xts.forEach(xt -> {
              ReceiverRule.apply(xt, withCode);
              DepositRule.apply(xt, rollups.leaving(), this::isDeposit);
            }))
        .then(Mono.defer(() -> checkPayouts(xts, requester, onFailure)));
  }

  private boolean isDeposit(MailboxMessage message) {
    var own = contracts.forMailbox(mailboxOf(message.header().source()));
    return RollupContracts.isDeposit(message, own);
  }

  private Mono<Void> checkPayouts(
      List<Planner> xts, Requester requester, BiFunction<ChainId, Throwable, Throwable> onFailure) {
    var byTransfer = new LinkedHashMap<HomeTransfer, List<Planner>>();
    for (var xt : xts) {
      for (var transfer : transfersWithoutMinimum(xt)) {
        byTransfer.computeIfAbsent(transfer, _ -> new ArrayList<>()).add(xt);
      }
    }
    return Flux.fromIterable(byTransfer.entrySet())
        .flatMapSequential(
            it ->
                shortfallOf(it.getKey(), requester)
                    .onErrorMap(failure -> onFailure.apply(it.getKey().home(), failure))
                    .map(shortfall -> Map.entry(shortfall, it.getValue())),
            CONCURRENT_PROBES)
        .doOnNext(it -> it.getValue().forEach(xt -> PayoutRule.apply(xt, it.getKey())))
        .then();
  }

  private List<HomeTransfer> transfersWithoutMinimum(Planner xt) {
    var messages = xt.objection().isEmpty() ? xt.messages() : List.<MailboxMessage>of();
    if (messages.isEmpty()) {
      return List.of();
    }
    var own = contracts.forMailbox(mailboxOf(messages.getFirst().header().source()));
    var versions =
        own.versions().stream()
            .map(it -> new AppContracts(it.version(), it.orders(), it.bridge()))
            .toList();
    return HomeTransfer.withoutMinimum(messages, own.router(), versions);
  }

  private Mono<Shortfall> shortfallOf(HomeTransfer transfer, Requester requester) {
    var call =
        Map.of(
            "to", transfer.bridge().toString(),
            "input", transfer.probe().toString(),
            "gas", Hex.of(PROBE_GAS));
    return nodes
        .read(transfer.home(), requester, rpc -> revertDataOf(rpc, call))
        .flatMap(data -> Mono.justOrEmpty(HomeTransfer.Shortfall.of(data)))
        .map(it -> new Shortfall(transfer.home(), it.held(), it.locked(), it.revertData()));
  }

  private static Bytes revertDataOf(BlockSimulation.Rpc rpc, Map<String, String> call) {
    try {
      var _ = rpc.call("eth_call", call, "latest");
      return Bytes.EMPTY;
    } catch (JsonRpcException e) {
      if (e.isTemporary()) {
        throw e;
      }
      var data = e.data();
      return e.isRevert() && data != null ? Bytes.fromHex(data) : Bytes.EMPTY;
    }
  }

  /**
   * Returns the accounts that have code on a rollup. It omits EIP-7702 accounts, which have a key,
   * and orders' executors, which their users control on every rollup.
   */
  private Mono<Set<Address>> contractsAmong(
      ChainId chain, List<Address> accounts, Requester requester) {
    var network = NetworkAccounts.of(mailboxOf(chain));
    return nodes
        .read(chain, requester, rpc -> CodeLookup.inLatestBlock(rpc, accounts))
        .map(all ->
            all.entrySet().stream()
                .filter(
                    it -> it.getValue().get(0) != DELEGATION && !network.isExecutor(it.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet()));
  }

  private Address mailboxOf(ChainId chain) {
    return mailboxes.mailboxOf(chain).orElseThrow();
  }
}
