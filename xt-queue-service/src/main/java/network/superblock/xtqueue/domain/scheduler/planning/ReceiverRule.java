package network.superblock.xtqueue.domain.scheduler.planning;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.Payees;
import network.superblock.protocol.planning.Payees.Kind;
import network.superblock.protocol.planning.Payees.Payee;
import network.superblock.protocol.scp.MessageChecks;

/**
 * Refuses an xT that pays an account which can never spend what it gets. See docs/spec/queue.md,
 * "Receivers".
 */
public final class ReceiverRule {

  private static final Bytes ERROR =
      Bytes.of(Keccak256.hash("ReceiverCannotSpend(address)".getBytes(US_ASCII))).slice(0, 4);

  private ReceiverRule() {}

  /**
   * Lists, for each rollup, the accounts that these xTs pay on another rollup where they have no
   * code. {@link #apply} needs to know which of them are contracts.
   */
  public static SortedMap<ChainId, Set<Address>> accountsToLookUp(List<Planner> xts) {
    var accounts = new TreeMap<ChainId, Set<Address>>();
    for (var xt : xts) {
      var legs = xt.payees();
      legs.forEach((chain, payees) ->
          payees.paid().stream()
              .filter(payee -> payee.kind() == Kind.WITHOUT_CODE)
              .forEach(payee ->
                  others(legs, chain)
                      .forEach(other ->
                          accounts
                              .computeIfAbsent(other, _ -> new TreeSet<>())
                              .add(payee.account()))));
    }
    return accounts;
  }

  /**
   * Makes an xT that would commit fail, if one of its payments would be lost.
   *
   * @param contracts those of {@link #accountsToLookUp} that are contracts without a key
   */
  public static void apply(Planner xt, Map<ChainId, Set<Address>> contracts) {
    var legs = xt.payees();
    legs.forEach((chain, payees) ->
        payees.paid().stream()
            .flatMap(payee ->
                whyLost(payee, chain, legs, contracts).map(why -> refusal(payee, why)).stream())
            .findFirst()
            .ifPresent(refusal -> xt.refuse(chain, refusal)));
  }

  private static Optional<String> whyLost(
      Payee payee,
      ChainId chain,
      SortedMap<ChainId, Payees> legs,
      Map<ChainId, Set<Address>> contracts) {
    if (legs.values().stream().anyMatch(it -> it.executorProxies().contains(payee.account()))) {
      return Optional.of("the proxy of the order's executor; have the app pay the user");
    }
    return switch (payee.kind()) {
      case RESERVED_ADDRESS -> Optional.of("the zero address or a precompile");
      case NETWORK_CONTRACT -> Optional.of("one of the network's contracts");
      case WRAPPED_TOKEN -> Optional.of("a wrapped token's contract");
      case MULTICALL -> Optional.of("Multicall3, from which anybody can take it");
      case REMOTE_ACCOUNT_AT_HOME ->
          Optional.of("the sender's remote account, which cannot exist on its own rollup");
      case EXECUTOR -> Optional.of("the order's executor; have the app pay the user");
      case WITHOUT_CODE ->
          others(legs, chain)
              .filter(other -> contracts.getOrDefault(other, Set.of()).contains(payee.account()))
              .findFirst()
              .map(other ->
                  "a contract on rollup %s, but has no code on rollup %s".formatted(other, chain));
      case OTHER_CONTRACT -> Optional.empty();
    };
  }

  private static Stream<ChainId> others(SortedMap<ChainId, Payees> legs, ChainId chain) {
    return legs.keySet().stream().filter(other -> !other.equals(chain));
  }

  /** Returns a refusal with the error that the bridge has for the receivers that it recognizes. */
  private static VoteRefusal refusal(Payee payee, String why) {
    var detail =
        "%s: its receiver %s is %s".formatted(MessageChecks.LOST_PAYMENT, payee.account(), why);
    return new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, detail)
        .withRevertData(ERROR.concat(AbiWord.of(payee.account()).bytes()));
  }
}
