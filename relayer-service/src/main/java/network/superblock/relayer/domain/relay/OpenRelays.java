package network.superblock.relayer.domain.relay;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;

/** The open relays, indexed so that a wallet's call or an xT's event reads only its own. */
public final class OpenRelays {

  private record Sender(Relay.Kind kind, ChainId chain, Address account) {}

  private final Map<Hash32, Relay> byId = new LinkedHashMap<>();
  private final Map<XtId, Relay> byXt = new HashMap<>();
  private final Map<Sender, Map<Hash32, Relay>> bySender = new HashMap<>();

  /** Replaces a relay's earlier version, or removes it if the relay has closed. */
  public void put(Relay relay) {
    find(relay.id()).flatMap(Relay::xt).ifPresent(xt -> byXt.remove(xt.id()));
    var sender = senderOf(relay.request());
    var own = bySender.computeIfAbsent(sender, _ -> new LinkedHashMap<>());
    if (relay.isOpen()) {
      byId.put(relay.id(), relay);
      own.put(relay.id(), relay);
      relay.xt().ifPresent(xt -> byXt.put(xt.id(), relay));
    } else {
      byId.remove(relay.id());
      own.remove(relay.id());
    }
    bySender.remove(sender, Map.of());
  }

  public List<Relay> all() {
    return List.copyOf(byId.values());
  }

  public Optional<Relay> find(Hash32 id) {
    return Optional.ofNullable(byId.get(id));
  }

  public Optional<Relay> find(XtId xt) {
    return Optional.ofNullable(byXt.get(xt));
  }

  /** Lists the sponsored transactions that an account's wallet must see as pending. */
  public List<Relay> heldBy(ChainId chain, Address account) {
    return of(new Sender(Relay.Kind.SPONSORED, chain, account)).filter(Relay::isHeld).toList();
  }

  /** Lists the other requests that would use a request's nonce. */
  List<Relay> rivalsOf(Relay.Request request) {
    return of(senderOf(request))
        .filter(it -> it.request().isRivalOf(request) && (!it.isSponsored() || it.isHeld()))
        .toList();
  }

  private Stream<Relay> of(Sender sender) {
    return bySender.getOrDefault(sender, Map.of()).values().stream();
  }

  private static Sender senderOf(Relay.Request request) {
    return new Sender(request.kind(), request.chain(), request.account());
  }
}
