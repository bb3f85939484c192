package network.superblock.preconfirmation;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import network.superblock.ethereum.Hash32;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import network.superblock.preconfirmation.validation.ValidationOutcome;
import network.superblock.preconfirmation.validation.ValidationReason;
import org.jspecify.annotations.Nullable;

/** Fetches the transaction lists that gossip did not deliver, trying one peer after another. */
final class TxListFetcher {

  private static final int MIN_CONCURRENCY = 16;
  private static final int MAX_CONCURRENCY = 32;

  private final SdkConfig config;
  private final FetchSchedule schedule;
  private final PreconfirmationStorage storage;
  private final PeerRequests requests;
  private final Supplier<List<PeerId>> peers;
  private final Function<RawTxList, CompletableFuture<ValidationOutcome>> store;
  private final InstantSource clock;

  TxListFetcher(
      SdkConfig config,
      FetchSchedule schedule,
      PreconfirmationStorage storage,
      PeerRequests requests,
      Supplier<List<PeerId>> peers,
      Function<RawTxList, CompletableFuture<ValidationOutcome>> store,
      InstantSource clock) {
    this.config = config;
    this.schedule = schedule;
    this.storage = storage;
    this.requests = requests;
    this.peers = peers;
    this.store = store;
    this.clock = clock;
  }

  /** Fetches missing transaction lists from peers. For new blocks it first waits for gossip. */
  void fetch(boolean isOld) {
    if (peers.get().isEmpty()) {
      return;
    }
    var delay = isOld ? Duration.ZERO : config.timeouts().firstBackOff();
    schedule.setMissing(storage.missingTxLists(FetchSchedule.MAX_TRACKED), clock.instant(), delay);
    requestDue();
  }

  boolean isIdle() {
    return schedule.isEmpty();
  }

  private void requestDue() {
    var present = peers.get();
    if (present.isEmpty()) {
      return;
    }
    var concurrency = Math.clamp(config.outboundRate().asked(), MIN_CONCURRENCY, MAX_CONCURRENCY);
    for (var due : schedule.due(clock.instant(), concurrency)) {
      var peer = present.get(Math.floorMod(due.hash().hashCode() + due.attempt(), present.size()));
      var stored = requests.txList(peer, due.hash()).thenCompose(store);
      var _ = stored.whenComplete((outcome, _) -> finish(due.hash(), outcome));
    }
  }

  private void finish(Hash32 hash, @Nullable ValidationOutcome outcome) {
    if (outcome != null && outcome.reason() != ValidationReason.BACKPRESSURE) {
      schedule.found(hash);
    } else {
      schedule.failed(hash, clock.instant());
    }
    requestDue();
  }
}
