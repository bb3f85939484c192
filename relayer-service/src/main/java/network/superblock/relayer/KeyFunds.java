package network.superblock.relayer;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/**
 * Caches the balances of the relayer's keys. An unknown balance counts as sufficient. Thread-safe.
 */
@Component
final class KeyFunds {

  static final Wei ANY_ETHER = Wei.of(1);

  private final Map<ChainId, Map<Address, Wei>> balances = new ConcurrentHashMap<>();

  private final List<Address> keys;
  private final BigInteger maxCost;
  private final BiFunction<ChainId, List<Address>, List<Wei>> reading;

  @Autowired
  KeyFunds(RelayerProperties settings, SuperblockClient network, MeterRegistry meters) {
    this(settings, (chain, accounts) -> network.rollup(chain).balances(accounts), meters);
  }

  KeyFunds(
      RelayerProperties settings,
      BiFunction<ChainId, List<Address>, List<Wei>> reading,
      MeterRegistry meters) {
    this.keys = settings.signingKeys().stream().map(SigningKey::address).distinct().toList();
    this.maxCost = settings.maxCost();
    this.reading = reading;
    for (var id : settings.chains()) {
      var chain = new ChainId(id);
      Gauge.builder(
              "superblock.relayer.affordable.orders",
              () -> keys.stream().mapToDouble(key -> affordable(chain, key)).min().orElseThrow())
          .description("How many orders at the highest cost the poorest key can pay for")
          .tag("chain", id.toString())
          .register(meters);
      for (var key : keys) {
        Gauge.builder("superblock.relayer.key.affordable.orders", () -> affordable(chain, key))
            .description("How many orders at the highest cost one key can pay for")
            .tags("chain", id.toString(), "address", key.toString())
            .register(meters);
      }
    }
  }

  /** Fetches the relayer keys' balances on a rollup. Blocks, and throws if it does not respond. */
  void read(ChainId chain) {
    try {
      var amounts = reading.apply(chain, keys);
      var byKey = new HashMap<Address, Wei>();
      for (var i = 0; i < keys.size(); i++) {
        byKey.put(keys.get(i), amounts.get(i));
      }
      balances.put(chain, byKey);
    } catch (RuntimeException e) {
      balances.remove(chain);
      throw e;
    }
  }

  Optional<Wei> balanceOf(ChainId chain, Address key) {
    return Optional.ofNullable(balances.get(chain)).map(byKey -> byKey.get(key));
  }

  boolean canPay(Address key, Map<ChainId, Wei> needs) {
    return needs.entrySet().stream()
        .allMatch(need ->
            balanceOf(need.getKey(), key)
                .map(it -> it.compareTo(need.getValue()) >= 0)
                .orElse(true));
  }

  /** Rejects an order if no relayer key, free or busy, has enough ether for it. */
  Optional<RelayResult> refusalOf(Map<ChainId, Wei> needs) {
    return keys.stream().anyMatch(key -> canPay(key, needs))
        ? Optional.empty()
        : Optional.of(
            new RelayResult.Unavailable(
                "No key of the relayer has enough ether on the rollups "
                    + new TreeSet<>(needs.keySet())));
  }

  /**
   * Scores a relayer key's lack of ether; lower is better. On each rollup, the score grows by about
   * one for each halving of the key's balance below the maximum cost of an order.
   */
  int shortageOf(Address key) {
    return balances.keySet().stream()
        .flatMap(chain -> balanceOf(chain, key).stream())
        .mapToInt(it -> Math.max(0, maxCost.bitLength() - it.amount().bitLength()))
        .sum();
  }

  private double affordable(ChainId chain, Address key) {
    return balanceOf(chain, key)
        .map(it -> it.amount().divide(maxCost).doubleValue())
        .orElse(Double.NaN);
  }
}
