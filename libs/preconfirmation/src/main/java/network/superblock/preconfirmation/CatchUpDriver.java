package network.superblock.preconfirmation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import network.superblock.libp2p.ConnectedPeer;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.api.HeadSyncStatus;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.catchup.CatchUp;
import network.superblock.preconfirmation.catchup.CatchUpEffect;
import network.superblock.preconfirmation.catchup.CatchUpEvent;
import network.superblock.preconfirmation.ssz.CommitmentsRequest;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does the I/O for {@link CatchUp}, which syncs missed preconfirmations from peers. */
final class CatchUpDriver {

  private static final Logger log = LoggerFactory.getLogger(CatchUpDriver.class);
  private static final int BACK_OFFS_PER_PARENT_CHECK = 8;

  private final SdkConfig config;
  private final PreconfirmationStorage storage;
  private final EventBus events;
  private final GossipValidator validator;
  private final PeerRequests requests;
  private final Runnable afterPage;
  private final CatchUp rules;
  private final ScheduledExecutorService thread;
  private long nextParentCheck = System.nanoTime();
  private volatile List<PeerId> present = List.of();
  private Optional<UInt256> gapEnd = Optional.empty();
  private final AtomicBoolean isHeadEventQueued = new AtomicBoolean();
  private volatile HeadSyncStatus status = new HeadSyncStatus.Idle();

  CatchUpDriver(
      SdkConfig config,
      PreconfirmationStorage storage,
      EventBus events,
      GossipValidator validator,
      PeerRequests requests,
      ScheduledExecutorService thread,
      Runnable afterPage) {
    this.config = config;
    this.storage = storage;
    this.events = events;
    this.validator = validator;
    this.requests = requests;
    this.thread = thread;
    this.afterPage = afterPage;
    this.rules = new CatchUp(config.timeouts());
  }

  HeadSyncStatus status() {
    return status;
  }

  /** Starts or restarts fetching missed preconfirmations from peers. */
  void executionSynced() {
    post(() -> new CatchUpEvent.ExecutionSynced(local()));
  }

  void reorganised(UInt256 local) {
    post(() -> new CatchUpEvent.Reorganised(local));
  }

  /**
   * Reports a preconfirmation with an unknown parent, which may start a sync from peers. Reports
   * are rate-limited, because a malicious peer can make up parent hashes.
   */
  synchronized void parentMissing() {
    var now = System.nanoTime();
    if (now - nextParentCheck < 0) {
      return;
    }
    nextParentCheck = now + config.timeouts().firstBackOff().toNanos() * BACK_OFFS_PER_PARENT_CHECK;
    post(CatchUpEvent.ParentMissing::new);
  }

  /** Tells the sync state machine that the latest preconfirmed block has changed. */
  void headMoved() {
    if (!isHeadEventQueued.compareAndSet(false, true)) {
      return;
    }
    post(() -> {
      isHeadEventQueued.set(false);
      return new CatchUpEvent.LocalAdvanced(local());
    });
  }

  List<PeerId> peers() {
    return present;
  }

  void updatePeers(List<ConnectedPeer> connected) {
    var name = config.protocols().head().name();
    var now = new ArrayList<PeerId>();
    for (var peer : connected) {
      if (peer.description().filter(d -> d.protocols().contains(name)).isPresent()) {
        now.add(peer.id());
      }
    }
    // Update the peer list before announcing new peers, because the sync may use them at once.
    var before = present;
    present = now;
    for (var peer : now) {
      if (!before.contains(peer)) {
        post(() -> new CatchUpEvent.PeerJoined(peer));
      }
    }
    for (var peer : before) {
      if (!now.contains(peer)) {
        post(() -> new CatchUpEvent.PeerLeft(peer));
      }
    }
  }

  void banned(PeerId peer) {
    events.publish(new SdkEvent.PeerBanned(peer));
  }

  private void post(Supplier<CatchUpEvent> event) {
    post(Duration.ZERO, event);
  }

  private void post(Duration delay, Supplier<CatchUpEvent> event) {
    var _ = thread.schedule(() -> step(event), delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void step(Supplier<CatchUpEvent> event) {
    try {
      rules.on(event.get()).forEach(this::applyEffect);
    } catch (SdkException.Storage e) {
      log.debug("catch-up waits for the storage", e);
      post(config.timeouts().firstBackOff(), event);
    } catch (RuntimeException e) {
      log.error("catch-up cannot handle an event", e);
    }
  }

  private void applyEffect(CatchUpEffect effect) {
    switch (effect) {
      case CatchUpEffect.RequestHead(var peer) ->
          Thread.startVirtualThread(() -> post(requestHead(peer)));
      case CatchUpEffect.RequestPage(var peer, var start) ->
          Thread.startVirtualThread(() -> post(requestPage(peer, start)));
      case CatchUpEffect.StartTimer timer -> startTimer(timer);
      case CatchUpEffect.Announce(var newStatus) -> announce(newStatus);
      case CatchUpEffect.ReportGap(var local, var remote) -> {
        if (gapEnd.isEmpty()) {
          log.warn("peers claim block {}, but none serves block {}", remote, local.next());
        }
        gapEnd = Optional.of(remote);
        events.publish(new SdkEvent.GapFound(local, remote));
      }
    }
  }

  private void announce(HeadSyncStatus newStatus) {
    if (newStatus.equals(status)) {
      return;
    }
    status = newStatus;
    if (newStatus instanceof HeadSyncStatus.Live(var head)
        && gapEnd.filter(end -> !end.isAfter(head)).isPresent()) {
      log.info("the missing blocks have arrived");
      gapEnd = Optional.empty();
    }
    events.publish(new SdkEvent.SyncChanged(newStatus));
  }

  private void startTimer(CatchUpEffect.StartTimer timer) {
    var nanos = timer.delay().toNanos();
    var jitter = ThreadLocalRandom.current().nextLong(nanos / 5 + 1);
    post(timer.delay().plusNanos(jitter), () -> new CatchUpEvent.TimerFired(timer.timer()));
  }

  private Supplier<CatchUpEvent> requestHead(PeerId peer) {
    try {
      var head = requests.head(peer).join().blockNumber();
      return () -> new CatchUpEvent.HeadReceived(peer, head);
    } catch (CompletionException _) {
      return () -> new CatchUpEvent.HeadFailed(peer);
    }
  }

  private Supplier<CatchUpEvent> requestPage(PeerId peer, UInt256 start) {
    try {
      var size = config.maxCommitmentsPerPage();
      // Choose the first block so that the requested page reaches beyond this node's head.
      // Otherwise the peer could return only blocks that the node already has.
      var first = start.max(storage.confirmedNumber().next()).max(local().next().minus(size - 1));
      var page = requests.commitments(peer, new CommitmentsRequest(first, size)).join();
      var hasNewBlocks = validator.importPage(peer, page);
      afterPage.run();
      return () -> new CatchUpEvent.PageValidated(peer, local(), hasNewBlocks);
    } catch (RuntimeException e) {
      if (e instanceof SdkException.Storage || e.getCause() instanceof SdkException.Storage) {
        return () -> new CatchUpEvent.PageNotValidated(peer, local());
      }
      return () -> new CatchUpEvent.PageFailed(peer, local());
    }
  }

  private UInt256 local() {
    return storage.head().blockNumber().max(storage.confirmedNumber());
  }
}
