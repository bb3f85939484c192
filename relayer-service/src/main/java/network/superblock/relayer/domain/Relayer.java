package network.superblock.relayer.domain;

import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.relayer.domain.escrow.EscrowEffect;
import network.superblock.relayer.domain.escrow.EscrowInput;
import network.superblock.relayer.domain.escrow.EscrowedOrder;
import network.superblock.relayer.domain.escrow.OrderBook;
import network.superblock.relayer.domain.escrow.Refund;
import network.superblock.relayer.domain.keys.KeyBalances;
import network.superblock.relayer.domain.keys.KeyPool;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayEffect;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.domain.relay.Relays;
import network.superblock.relayer.domain.terms.Terms;

/**
 * All that the relayer decides. It takes one input at a time, and returns the effects. The book of
 * each rollup passes its on-chain orders to the path that they share with the other requests.
 */
public final class Relayer {

  /** How often the service calls {@link #tick}. */
  public static final Duration TICK = Duration.ofMillis(250);

  /**
   * The stored state from which the relayer starts.
   *
   * @param relays the open relays, the sponsored ones that have closed within the budget's period,
   *     and the committed fills of {@code orders}; oldest first
   * @param orders the open on-chain orders
   * @param refunds the pending refunds and those of the budget's period; oldest first
   */
  public record Stored(List<Changed> relays, List<EscrowedOrder> orders, List<Refund> refunds) {}

  /** A relay with the time of its last change. */
  public record Changed(Relay relay, Instant at) {}

  /** The effects of one step. All its changes are stored before any of its calls begins. */
  public record Effects(List<RelayEffect> relays, List<EscrowEffect> escrows) {}

  private final List<RelayEffect> relayEffects = new ArrayList<>();
  private final List<EscrowEffect> escrowEffects = new ArrayList<>();
  private final Relays relays;
  private final SortedMap<ChainId, OrderBook> books = new TreeMap<>();

  /** Continues from the stored state. The first step returns the effects of that too. */
  public Relayer(Terms terms, KeyBalances balances, Stored stored, Instant now) {
    var keys = new KeyPool(terms, balances);
    this.relays = new Relays(terms, keys, relayEffects::add);
    for (var chain : terms.chains()) {
      books.put(chain, new OrderBook(chain, terms, keys, escrowEffects::add));
    }
    stored.orders().forEach(it -> bookOf(it.deposit().chain()).ifPresent(book -> book.restore(it)));
    stored.refunds().forEach(it -> bookOf(it.chain()).ifPresent(book -> book.restore(it)));
    for (var changed : stored.relays()) {
      relays.restore(changed.relay(), changed.at());
      tellBook(changed.relay(), now);
    }
  }

  public Effects on(RelayInput input, Instant now) {
    relays.on(input, now);
    return finish(now);
  }

  public Effects on(ChainId chain, EscrowInput input, Instant now) {
    bookOf(chain).orElseThrow().on(input, now);
    return finish(now);
  }

  /** Starts whatever has become due. */
  public Effects tick(Instant now) {
    relays.tick(now);
    return finish(now);
  }

  /** Finds the relayer's own order on a rollup whose refund has been due the longest. */
  public Optional<EscrowedOrder> oldestOverdue(ChainId chain, Instant now) {
    return bookOf(chain).flatMap(book -> book.oldestOverdue(now));
  }

  /** Returns the rollups on which on-chain orders are being opened faster than they are filled. */
  public Set<ChainId> behind(Instant now) {
    return books.entrySet().stream()
        .filter(it -> it.getValue().isBehind(now))
        .map(Map.Entry::getKey)
        .collect(toSet());
  }

  /** Tells the books what has become of their fills, and starts the next ones. */
  private Effects finish(Instant now) {
    var told = 0;
    do {
      while (told < relayEffects.size()) {
        var effect = relayEffects.get(told++);
        if (effect instanceof RelayEffect.Store it) {
          tellBook(it.relay(), now);
        } else if (effect instanceof RelayEffect.Respond(var id, var outcome)) {
          books.values().forEach(book -> book.attemptEnded(id, outcome, now));
        }
      }
      for (var book : books.values()) {
        book.startDue(now);
        book.nextFill().ifPresent(fill -> relays.on(fill, now));
      }
    } while (told < relayEffects.size());
    var effects = new Effects(List.copyOf(relayEffects), List.copyOf(escrowEffects));
    relayEffects.clear();
    escrowEffects.clear();
    return effects;
  }

  private void tellBook(Relay relay, Instant now) {
    bookOf(relay.request().chain()).ifPresent(book -> book.relayChanged(relay, now));
  }

  private Optional<OrderBook> bookOf(ChainId chain) {
    return Optional.ofNullable(books.get(chain));
  }
}
