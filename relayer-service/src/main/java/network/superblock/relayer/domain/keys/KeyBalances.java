package network.superblock.relayer.domain.keys;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.terms.Failure;

/**
 * The ether of the relayer's keys, as last read. An unknown balance counts as sufficient.
 *
 * @param keys in their configured order
 */
public record KeyBalances(List<Address> keys, Map<ChainId, Map<Address, Wei>> byChain) {

  public static final Wei ANY_ETHER = Wei.of(1);

  /** Replaces one rollup's balances. */
  public KeyBalances with(ChainId chain, Map<Address, Wei> balances) {
    var all = new HashMap<>(byChain);
    all.put(chain, Map.copyOf(balances));
    return new KeyBalances(keys, Map.copyOf(all));
  }

  public Optional<Wei> of(ChainId chain, Address key) {
    return Optional.ofNullable(byChain.get(chain)).map(byKey -> byKey.get(key));
  }

  public boolean canPay(Address key, Map<ChainId, Wei> needs) {
    return needs.entrySet().stream()
        .allMatch(need ->
            of(need.getKey(), key).map(it -> it.compareTo(need.getValue()) >= 0).orElse(true));
  }

  /** Rejects a request if no key, free or busy, has enough ether for it. */
  public Optional<Failure> refusalOf(Map<ChainId, Wei> needs) {
    return keys.stream().anyMatch(key -> canPay(key, needs))
        ? Optional.empty()
        : Optional.of(
            new Failure.Delayed(
                Failure.Delay.ROLLUP_UNAVAILABLE,
                "No key of the relayer has enough ether on the rollups "
                    + new TreeSet<>(needs.keySet())));
  }

  /**
   * Scores a key's lack of ether; lower is better. On each rollup, the score grows by about one for
   * each halving of the key's balance below {@code enough}.
   */
  int shortageOf(Address key, Wei enough) {
    return byChain.keySet().stream()
        .flatMap(chain -> of(chain, key).stream())
        .mapToInt(it -> Math.max(0, enough.amount().bitLength() - it.amount().bitLength()))
        .sum();
  }
}
