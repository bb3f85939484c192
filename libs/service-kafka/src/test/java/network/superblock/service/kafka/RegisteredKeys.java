package network.superblock.service.kafka;

import static java.util.stream.Collectors.toSet;

import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Sender;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.messages.envelope.SenderKeys;
import network.superblock.service.lifecycle.UnavailableException;

/** Stands in for L1's registry. Each key is valid until an L1 block. */
final class RegisteredKeys implements KeyRing {

  private static final long LAST_FINAL_BLOCK = 1000;

  private record Registration(Address key, long until) {}

  final AtomicInteger refreshed = new AtomicInteger();
  final AtomicInteger readAtHead = new AtomicInteger();
  volatile boolean l1IsAway;

  private final Map<Sender, List<Registration>> registrations = new ConcurrentHashMap<>();

  static SigningKey newKey() {
    return SigningKey.generate(new SecureRandom());
  }

  void register(Sender sender, SigningKey key, long until) {
    registrations
        .computeIfAbsent(sender, _ -> new CopyOnWriteArrayList<>())
        .add(new Registration(key.address(), until));
  }

  /** Replaces a sender's keys with one that was valid until an L1 block. */
  void revoke(Sender sender, SigningKey key, long until) {
    registrations.put(sender, List.of(new Registration(key.address(), until)));
  }

  @Override
  public SenderKeys since(long l1Block) {
    if (l1Block >= LAST_FINAL_BLOCK) {
      readAtHead.incrementAndGet();
    }
    var from = Math.min(l1Block, LAST_FINAL_BLOCK);
    return sender ->
        registrations.getOrDefault(sender, List.of()).stream()
            .filter(registration -> registration.until() > from)
            .map(Registration::key)
            .collect(toSet());
  }

  @Override
  public void refresh() {
    refreshed.incrementAndGet();
    if (l1IsAway) {
      throw new UnavailableException("L1 is away", new IllegalStateException());
    }
  }
}
