package network.superblock.relayer.postgres;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.XtSubmission;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.relayer.domain.Relayer;
import network.superblock.relayer.domain.escrow.EscrowEffect;
import network.superblock.relayer.domain.escrow.EscrowedOrder;
import network.superblock.relayer.domain.escrow.LogCursor;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayEffect;
import network.superblock.relayer.domain.relay.SignedXt;
import network.superblock.relayer.domain.terms.Budget;
import network.superblock.relayer.postgres.OnchainOrderRepository.ScannedBlock;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.ReadPool;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;

/** Stores the relayer's domain. Methods block, and throw if Postgres fails. Thread-safe. */
@Component
public final class RelayerStore {

  /** A {@link SignedXt} as it is stored. */
  private record StoredXt(XtSubmission body, @Nullable Address user, Hash32 binding) {}

  private final RelayRepository relays;
  private final OnchainOrderRepository orders;

  public RelayerStore(RelayRepository relays, OnchainOrderRepository orders) {
    this.relays = relays;
    this.orders = orders;
  }

  public Relayer.Stored load(Instant now) {
    var since = now.minus(Budget.PERIOD);
    return new Relayer.Stored(
        all(
            relays
                .current(since)
                .map(it -> new Relayer.Changed(it.relay().toRelay(), it.changedAt()))),
        all(orders.open().map(OnchainOrderRow::toOrder)),
        all(orders.refundsSince(since).map(RefundRow::toRefund)));
  }

  /**
   * Stores a step's changes. A crash may fall between two statements, so the relays and refunds go
   * first, from which the domain can tell what has become of their orders.
   */
  public void write(Relayer.Effects effects, Instant now) {
    for (var effect : effects.relays()) {
      if (effect instanceof RelayEffect.Store it) {
        write(it, now);
      } else if (effect instanceof RelayEffect.Delete(var relay)) {
        relays.delete(relay.id()).block();
      }
    }
    var refunds = new LinkedHashMap<List<Object>, RefundRow>();
    var found = new ArrayList<OnchainOrderRepository.NewOrder>();
    var changed = new LinkedHashMap<Hash32, OnchainOrderRow>();
    var forgotten = new ArrayList<Hash32>();
    for (var effect : effects.escrows()) {
      switch (effect) {
        case EscrowEffect.StoreRefund(var it) ->
            refunds.put(
                List.of(it.chain(), it.sender(), it.nonce(), it.number()), RefundRow.of(it));
        case EscrowEffect.Insert(var order, var transaction, var event) ->
            found.add(
                new OnchainOrderRepository.NewOrder(OnchainOrderRow.of(order), transaction, event));
        case EscrowEffect.Update(var order) -> changed.put(order.id(), OnchainOrderRow.of(order));
        case EscrowEffect.Forget(var id) -> forgotten.add(id);
        case EscrowEffect.Inspect _, EscrowEffect.Send _, EscrowEffect.CountRefund _ -> {}
      }
    }
    new JsonRows(refunds.values()).ifAny(orders::storeRefunds).blockLast();
    new JsonRows(found).ifAny(it -> orders.insert(it, now)).blockLast();
    new JsonRows(changed.values()).ifAny(it -> orders.update(it, now)).blockLast();
    new JsonRows(forgotten).ifAny(orders::delete).blockLast();
  }

  private void write(RelayEffect.Store change, Instant now) {
    change.xt().ifPresent(_ -> Failpoints.reach("relayer.xt-signed"));
    var xt =
        change
            .xt()
            .map(it ->
                new StoredXt(XtSubmission.of(it.request()), it.user().orElse(null), it.binding()))
            .map(ApiJson.MAPPER::writeValueAsString)
            .orElse("");
    var row = new JsonRows(List.of(RelayRow.of(change.relay())));
    var payload = change.payload();
    var stored =
        relays.store(row, payload.request(), payload.spender(), payload.summary(), xt, now);
    if (!stored.blockOptional().orElse(false)) {
      throw new UnavailableException("another process has changed " + change.relay().id());
    }
  }

  public Map<Hash32, Integer> openVersions() {
    return all(relays.openVersions()).stream()
        .collect(toMap(RelayRepository.Version::id, RelayRepository.Version::version));
  }

  /** Finds a request, and some of the others with its nonce. */
  public List<Relay> withNonceOf(Relay.Request request) {
    var nonce = new BigDecimal(request.nonce());
    return all(
        relays
            .withNonce(
                request.chain(), request.account(), request.kind().name(), nonce, request.id())
            .map(RelayRow::toRelay));
  }

  /** Reads what is stored with a relay. All of it is empty for an unknown one. */
  public RelayRepository.Details detailsOf(Hash32 id) {
    return relays
        .details(id)
        .blockOptional()
        .orElse(new RelayRepository.Details(Bytes.EMPTY, null, "", null));
  }

  /** Reads the xT of an open relay. */
  public SignedXt signedXtOf(Hash32 id) {
    var json = detailsOf(id).signedXt();
    if (json.isEmpty()) {
      throw new UnavailableException("the relay " + id + " has just closed");
    }
    var stored = ApiJson.MAPPER.readValue(json, StoredXt.class);
    var legs =
        stored.body().transactions().stream()
            .map(it -> new TransactionRequest(it.chainId(), it.rawTransactions()));
    return new SignedXt(
        new XtRequest(legs.toList()), Optional.ofNullable(stored.user()), stored.binding());
  }

  public List<Long> transactionNonces(ChainId chain, Address account, long first) {
    return all(ReadPool.run(relays.transactionNonces(chain, account, first)));
  }

  /** Reads an on-chain order; empty if it is no longer to be filled. */
  public Optional<OnchainOrderRepository.Opening> openingOf(Hash32 id) {
    return orders.openingOf(id).blockOptional();
  }

  public List<EscrowedOrder> refundedAfter(ChainId chain, long height) {
    return all(orders.refundedAfter(chain, height).map(OnchainOrderRow::toOrder));
  }

  public Set<Hash32> filledAmong(List<Hash32> ids) {
    return Set.copyOf(all(new JsonRows(ids).ifAny(orders::filledAmong).map(it -> it.id())));
  }

  public Set<Hash32> unfilledAmong(List<Hash32> ids) {
    return Set.copyOf(all(new JsonRows(ids).ifAny(orders::unfilledAmong).map(it -> it.id())));
  }

  public void describe(List<OnchainOrderRepository.Closing> closings) {
    new JsonRows(closings).ifAny(orders::describe).blockLast();
  }

  public Optional<LogCursor> cursorOf(ChainId chain) {
    var blocks =
        all(
            orders
                .scannedBlocks(chain)
                .map(it -> new BlockRef(new BlockNumber(it.number()), it.hash())));
    return blocks.isEmpty() ? Optional.empty() : Optional.of(new LogCursor(blocks));
  }

  public void storeCursor(ChainId chain, Optional<LogCursor> cursor) {
    var blocks = cursor.map(LogCursor::blocks).orElse(List.of());
    orders
        .storeScannedBlocks(
            chain, JsonRows.of(blocks, it -> new ScannedBlock(it.number().value(), it.hash())))
        .block();
  }

  /** Erases who has used the budgets before a time. */
  public void forgetPayers(Instant before) {
    relays.forgetCallers(before).then(orders.pruneRefunds(before)).block();
  }

  /** Deletes the requests and orders that closed before a time. */
  public void prune(Instant before) {
    for (var batch : List.of(relays.prune(before), orders.prune(before))) {
      batch.repeat().takeUntil(count -> count == 0).blockLast();
    }
  }

  private static <T> List<T> all(Flux<T> rows) {
    return requireNonNull(rows.collectList().block());
  }
}
