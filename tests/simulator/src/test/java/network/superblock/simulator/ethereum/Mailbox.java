package network.superblock.simulator.ethereum;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxHashChain;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;

/** The mailbox contract of one rollup, while a block is executed. */
final class Mailbox {

  /** It has the same address on every rollup. */
  static final Address CONTRACT = address(0xb0);

  private final ChainId chain;
  private MailboxRoots roots;
  private MailboxRoots rootsBefore;
  private boolean isOpen;
  private Map<MailboxHeader, Bytes> delivered = Map.of();
  private final Set<MailboxHeader> consumed = new HashSet<>();
  private final List<MailboxAccess> accesses = new ArrayList<>();

  Mailbox(ChainId chain, MailboxRoots roots) {
    this.chain = chain;
    this.roots = roots;
    this.rootsBefore = roots;
  }

  MailboxRoots roots() {
    return roots;
  }

  boolean isOpen() {
    return isOpen;
  }

  /** Opens for an xT. What the one before did not read is void. */
  void begin(Call.Begin call) {
    for (var partner : call.partners()) {
      put(partner, roots.towards(partner).begun(call.xt()));
    }
    isOpen = true;
    consumed.clear();
    delivered = new HashMap<>();
    for (var message : call.messages()) {
      delivered.put(message.header(), message.data());
    }
  }

  void end() {
    isOpen = false;
  }

  boolean wasRead(MailboxHeader header) {
    return consumed.contains(header);
  }

  Optional<Bytes> read(MailboxHeader header) {
    var data = Optional.ofNullable(delivered.get(header));
    data.filter(_ -> consumed.add(header))
        .map(found -> new MailboxMessage(header, found))
        .ifPresent(message -> {
          var pair = roots.towards(header.source());
          put(
              header.source(),
              new PairRoots(MailboxHashChain.append(pair.inbox(), message), pair.outbox()));
          accesses.add(new MailboxAccess.Consumed(message));
        });
    return data;
  }

  void write(MailboxMessage message) {
    var peer = message.header().destination();
    var pair = roots.towards(peer);
    put(peer, new PairRoots(pair.inbox(), MailboxHashChain.append(pair.outbox(), message)));
    accesses.add(new MailboxAccess.Written(message));
  }

  /** From here on accesses are those of a new transaction. */
  void startTransaction() {
    accesses.clear();
    rootsBefore = roots;
  }

  /** What the transaction did so far, in order. */
  List<MailboxAccess> accesses() {
    return List.copyOf(accesses);
  }

  /** Takes back what the transaction did. */
  void revert() {
    roots = rootsBefore;
    for (var access : accesses) {
      if (access instanceof MailboxAccess.Consumed(var message)) {
        consumed.remove(message.header());
      }
    }
  }

  MailboxHeader sent(ChainId to, int session, Bytes label) {
    return new MailboxHeader(
        chain, to, contractOn(chain), contractOn(to), sessionOf(session), label);
  }

  MailboxHeader received(ChainId from, int session, Bytes label) {
    return new MailboxHeader(
        from, chain, contractOn(from), contractOn(chain), sessionOf(session), label);
  }

  private void put(ChainId peer, PairRoots pair) {
    var changed = new TreeMap<ChainId, PairRoots>();
    changed.put(peer, pair);
    roots = roots.updatedBy(new MailboxRoots(changed));
  }

  private static Address contractOn(ChainId chain) {
    return address(chain.value());
  }

  static Address address(long number) {
    return Address.of(ByteBuffer.allocate(20).putLong(12, number).array());
  }

  private static Hash32 sessionOf(int session) {
    return Hash32.of(ByteBuffer.allocate(32).putInt(28, session).array());
  }
}
