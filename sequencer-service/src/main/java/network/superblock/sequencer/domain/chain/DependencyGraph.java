package network.superblock.sequencer.domain.chain;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.block.Footprint;

/**
 * Finds the mempool transactions that could change an xT's result, and those that depend on them. A
 * transaction conflicts with the xT if it writes state that the xT read, or has the same sender. A
 * later transaction depends on an earlier one if it reads its writes, or has the same sender.
 */
public final class DependencyGraph {

  private DependencyGraph() {}

  /**
   * Finds the transactions that must wait so that the xT can run before or after the others. These
   * include the transactions that read the xT's writes.
   */
  public static SequencedMap<Bytes, Address> inEitherOrder(
      List<Footprint> xt, List<Footprint> pool) {
    var changed = new HashMap<Footprint.Key, Address>();
    xt.forEach(each -> each.writes().forEach(key -> changed.put(key, key.account())));
    var read = new HashSet<Footprint.Key>();
    var senders = new HashMap<Address, Address>();
    for (var each : xt) {
      read.addAll(each.reads());
      senders.put(each.sender(), each.sender());
    }
    var dependents = new LinkedHashMap<Bytes, Address>();
    for (var local : pool) {
      var cause =
          least(local.writes().stream().filter(read::contains).map(Footprint.Key::account))
              .or(() -> Optional.ofNullable(senders.get(local.sender())))
              .or(() ->
                  least(local.reads().stream().filter(changed::containsKey).map(changed::get)));
      cause.ifPresent(account -> {
        dependents.put(local.transaction(), account);
        senders.putIfAbsent(local.sender(), account);
        local.writes().forEach(key -> changed.putIfAbsent(key, account));
      });
    }
    return dependents;
  }

  /** Returns the lowest address, which makes the choice among several accounts deterministic. */
  private static Optional<Address> least(Stream<Address> accounts) {
    return accounts.min(Comparator.comparing(Address::toString));
  }
}
