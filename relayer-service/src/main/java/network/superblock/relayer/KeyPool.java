package network.superblock.relayer;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.relayer.postgres.OrderRepository.OpenXt;
import org.springframework.stereotype.Component;

/**
 * Lends each key to one xT at a time. It works from memory, and a unique index in Postgres has the
 * last word. Safe for many threads.
 */
@Component
public final class KeyPool {

  /** The key that has rested longest comes first, so that its last xT is in a block by now. */
  private final SequencedMap<Address, SigningKey> keys = new LinkedHashMap<>();

  private final List<Address> addresses;

  /** These keys are with requests at work. Like the next two maps, it gives each key's caller. */
  private final Map<Address, String> lent = new HashMap<>();

  private final Map<Address, String> stored = new HashMap<>();

  /** A reading of Postgres that is under way may miss these keys. */
  private final Map<Address, String> justStored = new HashMap<>();

  KeyPool(RelayerProperties settings) {
    for (var key : settings.signingKeys()) {
      keys.put(key.address(), key);
    }
    this.addresses = List.copyOf(keys.keySet());
  }

  /** Lists the keys' addresses in the order of the settings. */
  public List<Address> addresses() {
    return addresses;
  }

  /**
   * Returns a free key, which must be given back. A caller gets one only while it holds fewer than
   * are free, as with the dynamic thresholds of a switch's buffer. So a few cannot take them all.
   */
  synchronized Optional<SigningKey> take(String caller) {
    var busy = new HashMap<>(stored);
    busy.putAll(lent);
    var free = keys.values().stream().filter(key -> !busy.containsKey(key.address())).toList();
    if (Collections.frequency(busy.values(), caller) >= free.size()) {
      return Optional.empty();
    }
    lent.put(free.getFirst().address(), caller);
    return Optional.of(free.getFirst());
  }

  /** Keeps a key busy until its stored xT ends. */
  synchronized void keep(Address key, String caller) {
    stored.put(key, caller);
    justStored.put(key, caller);
  }

  /**
   * Reads which keys carry xTs, and returns those xTs. That mends what a restart or a lost answer
   * of Postgres has left. Only one thread may call it.
   */
  List<OpenXt> refresh(Supplier<List<OpenXt>> reading) {
    synchronized (this) {
      justStored.clear();
    }
    var open = reading.get();
    synchronized (this) {
      stored.clear();
      open.forEach(xt -> stored.put(xt.sender(), xt.caller()));
      stored.putAll(justStored);
    }
    return open;
  }

  synchronized void giveBack(SigningKey key) {
    lent.remove(key.address());
  }

  /** Frees a key whose xT has ended, or that lacks ether. All other keys are used first. */
  synchronized void useLast(Address address) {
    stored.remove(address);
    justStored.remove(address);
    var key = keys.get(address);
    if (key != null) {
      keys.putLast(address, key);
    }
  }
}
