package network.superblock.relayer;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.relayer.postgres.OrderRepository;
import org.springframework.stereotype.Component;

/**
 * Lends each key to one xT at a time. Postgres knows the keys of stored xTs, so this class adds
 * only those whose xT is being prepared. The first half of the keys serves only the orders that
 * their users' credit covers, and the second half only the others. Safe for many threads.
 */
@Component
public final class KeyPool {

  /** The first keys get the most commits, and so the most credit in the queue. */
  private final SequencedMap<Address, SigningKey> keys = new LinkedHashMap<>();

  private final List<Address> addresses;
  private final Set<Address> lent = new HashSet<>();
  private final OrderRepository orders;

  KeyPool(RelayerProperties settings, OrderRepository orders) {
    for (var key : settings.signingKeys()) {
      keys.put(key.address(), key);
    }
    this.addresses = List.copyOf(keys.keySet());
    this.orders = orders;
  }

  /** Lists the keys' addresses in the order of the settings. */
  public List<Address> addresses() {
    return addresses;
  }

  /** Returns a free key. Give it back once its xT is stored, or if there is no xT. */
  synchronized Optional<SigningKey> take(boolean isCovered) {
    var half = addresses.size() / 2;
    var fitting =
        Set.copyOf(
            isCovered
                ? addresses.subList(0, Math.max(half, 1))
                : addresses.subList(half, addresses.size()));
    var busy = new HashSet<>(lent);
    orders.busySenders().toIterable().forEach(row -> busy.add(row.sender()));
    var free =
        keys.values().stream()
            .filter(key -> fitting.contains(key.address()) && !busy.contains(key.address()))
            .findFirst();
    free.ifPresent(key -> lent.add(key.address()));
    return free;
  }

  synchronized void giveBack(SigningKey key) {
    lent.remove(key.address());
  }

  /** Uses all other keys first, because this one has lost credit or lacks ether. */
  synchronized void useLast(Address address) {
    var key = keys.get(address);
    if (key != null) {
      keys.putLast(address, key);
    }
  }
}
