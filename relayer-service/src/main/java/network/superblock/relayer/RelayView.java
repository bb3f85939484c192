package network.superblock.relayer;

import static java.util.stream.Collectors.toSet;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.relayer.domain.relay.OpenRelays;
import network.superblock.relayer.domain.relay.Relay;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.scheduler.Schedulers;

/**
 * Shows the open relays to the threads that serve requests, and tells them when a request has
 * changed. It never waits for Postgres. Thread-safe.
 */
@Component
public final class RelayView {

  private final Map<Hash32, Set<Runnable>> watchers = new ConcurrentHashMap<>();
  private OpenRelays open = new OpenRelays();
  private boolean hasLoaded;
  private volatile Set<ChainId> behind = Set.of();

  synchronized void replace(List<Relay> relays) {
    open = new OpenRelays();
    relays.forEach(open::put);
    hasLoaded = true;
  }

  /** Returns whether the store has ever been read. From then on the view omits no relay. */
  public synchronized boolean hasLoaded() {
    return hasLoaded;
  }

  synchronized void put(Relay relay) {
    open.put(relay);
  }

  public synchronized List<Relay> all() {
    return open.all();
  }

  public synchronized Optional<Relay> find(Hash32 id) {
    return open.find(id);
  }

  synchronized Optional<Relay> find(XtId xt) {
    return open.find(xt);
  }

  /** Lists the sponsored transactions that an account's wallet must see as pending. */
  public synchronized List<Relay> heldBy(ChainId chain, Address account) {
    return open.heldBy(chain, account);
  }

  void setBehind(Set<ChainId> chains) {
    behind = Set.copyOf(chains);
  }

  /** Returns whether a new on-chain order on this rollup would have to wait for its turn. */
  public boolean isBehindOn(ChainId chain) {
    return behind.contains(chain);
  }

  /** Emits at once, and then whenever a request or an on-chain order has been stored. */
  public Flux<Hash32> changesOf(Hash32 id) {
    return Flux.<Hash32>create(
            sink -> {
              Runnable watcher = () -> sink.next(id);
              watchers.compute(
                  id,
                  (_, all) ->
                      Stream.concat(Stream.ofNullable(all).flatMap(Set::stream), Stream.of(watcher))
                          .collect(toSet()));
              sink.onDispose(
                  () -> watchers.computeIfPresent(id, (_, all) -> without(all, watcher)));
              watcher.run();
            },
            FluxSink.OverflowStrategy.LATEST)
        .publishOn(Schedulers.parallel(), 1);
  }

  private static @Nullable Set<Runnable> without(Set<Runnable> all, Runnable watcher) {
    return all.size() == 1 ? null : all.stream().filter(it -> !it.equals(watcher)).collect(toSet());
  }

  void changed(Hash32 id) {
    watchers.getOrDefault(id, Set.of()).forEach(Runnable::run);
  }
}
