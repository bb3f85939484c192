package network.superblock.relayer.keys;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.RelayerProperties;
import network.superblock.relayer.domain.keys.KeyBalances;
import network.superblock.relayer.jsonrpc.RollupNodes;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/** The relayer's keys, and their balances as last read. Thread-safe. */
@Component
public final class SigningKeys {

  private final Map<Address, SigningKey> keys = new LinkedHashMap<>();
  private final AtomicReference<KeyBalances> balances;
  private final BigInteger maxCost;
  private final BiFunction<ChainId, List<Address>, List<Wei>> reading;

  @Autowired
  SigningKeys(RelayerProperties settings, RollupNodes nodes, MeterRegistry meters) {
    this(settings, (chain, accounts) -> nodes.client(chain).balances(accounts), meters);
  }

  public SigningKeys(
      RelayerProperties settings,
      BiFunction<ChainId, List<Address>, List<Wei>> reading,
      MeterRegistry meters) {
    settings.keys().stream().map(SigningKey::fromHex).forEach(key -> keys.put(key.address(), key));
    this.balances = new AtomicReference<>(new KeyBalances(List.copyOf(keys.keySet()), Map.of()));
    this.maxCost = settings.maxCost();
    this.reading = reading;
    for (var id : settings.chains()) {
      var chain = new ChainId(id);
      Gauge.builder(
              "superblock.relayer.affordable.orders",
              () ->
                  addresses().stream().mapToDouble(it -> affordable(chain, it)).min().orElseThrow())
          .description("How many orders at the highest cost the poorest key can pay for")
          .tag("chain", id.toString())
          .register(meters);
      for (var key : addresses()) {
        Gauge.builder("superblock.relayer.key.affordable.orders", () -> affordable(chain, key))
            .description("How many orders at the highest cost one key can pay for")
            .tags("chain", id.toString(), "address", key.toString())
            .register(meters);
      }
    }
  }

  /** Lists the keys' addresses in their configured order. */
  public List<Address> addresses() {
    return balances().keys();
  }

  public List<SigningKey> all() {
    return List.copyOf(keys.values());
  }

  /** Returns the key for an address, unless the operator has removed it. */
  public Optional<SigningKey> find(Address address) {
    return Optional.ofNullable(keys.get(address));
  }

  public KeyBalances balances() {
    return requireNonNull(balances.get());
  }

  /** Fetches the balances on a rollup. Blocks, and forgets them if it does not respond. */
  public KeyBalances read(ChainId chain) {
    var byKey = new HashMap<Address, Wei>();
    try {
      var amounts = reading.apply(chain, addresses());
      addresses().forEach(key -> byKey.put(key, amounts.get(byKey.size())));
    } finally {
      balances.updateAndGet(it -> it.with(chain, byKey));
    }
    return balances();
  }

  private double affordable(ChainId chain, Address key) {
    return balances()
        .of(chain, key)
        .map(it -> it.amount().divide(maxCost).doubleValue())
        .orElse(Double.NaN);
  }
}
