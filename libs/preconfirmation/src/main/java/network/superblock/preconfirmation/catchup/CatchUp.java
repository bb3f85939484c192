package network.superblock.preconfirmation.catchup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.api.HeadSyncStatus;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.catchup.CatchUpEffect.Announce;
import network.superblock.preconfirmation.catchup.CatchUpEffect.ReportGap;
import network.superblock.preconfirmation.catchup.CatchUpEffect.RequestHead;
import network.superblock.preconfirmation.catchup.CatchUpEffect.RequestPage;
import network.superblock.preconfirmation.catchup.CatchUpEffect.StartTimer;
import network.superblock.preconfirmation.catchup.CatchUpEvent.ExecutionSynced;
import network.superblock.preconfirmation.catchup.CatchUpEvent.HeadFailed;
import network.superblock.preconfirmation.catchup.CatchUpEvent.HeadReceived;
import network.superblock.preconfirmation.catchup.CatchUpEvent.LocalAdvanced;
import network.superblock.preconfirmation.catchup.CatchUpEvent.PageFailed;
import network.superblock.preconfirmation.catchup.CatchUpEvent.PageNotValidated;
import network.superblock.preconfirmation.catchup.CatchUpEvent.PageValidated;
import network.superblock.preconfirmation.catchup.CatchUpEvent.ParentMissing;
import network.superblock.preconfirmation.catchup.CatchUpEvent.PeerJoined;
import network.superblock.preconfirmation.catchup.CatchUpEvent.PeerLeft;
import network.superblock.preconfirmation.catchup.CatchUpEvent.Reorganised;
import network.superblock.preconfirmation.catchup.CatchUpEvent.TimerFired;
import network.superblock.preconfirmation.ssz.UInt256;

/**
 * Decides how a node fetches the blocks that it missed. It asks peers for their heads, then fetches
 * pages from those that claim more. It does no I/O and is confined to one thread.
 */
public final class CatchUp {

  private static final int PEERS_PER_DISCOVERY = 8;

  /** Sync gives up after this many consecutive failed requests, even if peers claim to be ahead. */
  private static final int MAX_FAILURES_BEFORE_LIVE = 6;

  private static final int STEP_BACK = 16;
  private static final int MAX_STEPS_BACK = 8;

  private sealed interface CatchUpPhase {}

  private record Idle() implements CatchUpPhase {}

  private record Discovering(Set<PeerId> awaited) implements CatchUpPhase {}

  private record Fetching(PeerId peer) implements CatchUpPhase {}

  private record BackingOff() implements CatchUpPhase {}

  private record Live() implements CatchUpPhase {}

  private final SdkConfig.Timeouts timeouts;
  private final SortedSet<PeerId> peers = new TreeSet<>();
  private final List<CatchUpEffect> effects = new ArrayList<>();

  /** The head block number that each peer last reported. A peer is removed if a request fails. */
  private final SortedMap<PeerId, UInt256> claims = new TreeMap<>();

  private CatchUpPhase phase = new Idle();
  private UInt256 local = UInt256.ZERO;
  private UInt256 highestClaim = UInt256.ZERO;
  private long timer;
  private long discoveries;
  private int failures;

  public CatchUp(SdkConfig.Timeouts timeouts) {
    this.timeouts = timeouts;
  }

  public List<CatchUpEffect> on(CatchUpEvent event) {
    effects.clear();
    switch (event) {
      case ExecutionSynced e -> restart(e.local(), failures);
      case Reorganised e when !(phase instanceof Idle) -> restart(e.local(), 0);
      case PeerJoined e -> join(e.peer());
      case PeerLeft e -> leave(e.peer());
      case HeadReceived e -> claim(e.peer(), e.head());
      case HeadFailed e -> stopAwaiting(e.peer());
      case PageValidated e when isFetchingFrom(e.peer()) -> nextPage(e);
      case PageFailed e when isFetchingFrom(e.peer()) -> fail(e.peer(), e.local(), false);
      case PageNotValidated e when isFetchingFrom(e.peer()) -> {
        local = local.max(e.local());
        enter(new BackingOff(), timeouts.firstBackOff());
      }
      case LocalAdvanced e -> advance(e.local());
      case ParentMissing _ when phase instanceof Live -> requestHeads();
      case TimerFired e when e.timer() == timer -> wakeUp();
      case Reorganised _,
          PageValidated _,
          PageFailed _,
          PageNotValidated _,
          ParentMissing _,
          TimerFired _ -> {}
    }
    return List.copyOf(effects);
  }

  private void restart(UInt256 from, int failuresSoFar) {
    local = from;
    failures = failuresSoFar;
    effects.add(new Announce(new HeadSyncStatus.Discovering()));
    requestHeads();
  }

  /** Asks a rotating subset of peers for their head blocks, so dead peers cannot stall sync. */
  private void requestHeads() {
    var all = new ArrayList<>(peers);
    Collections.rotate(
        all, -Math.floorMod(discoveries++ * PEERS_PER_DISCOVERY, Math.max(all.size(), 1)));
    var asked = new TreeSet<>(all.stream().limit(PEERS_PER_DISCOVERY).toList());
    asked.forEach(peer -> effects.add(new RequestHead(peer)));
    claims.clear();
    enter(new Discovering(asked), timeouts.bootstrap());
  }

  private void join(PeerId peer) {
    peers.add(peer);
    if (phase instanceof Discovering(var awaited)) {
      awaited.add(peer);
    }
    if (!(phase instanceof Idle)) {
      effects.add(new RequestHead(peer));
    }
  }

  private void leave(PeerId peer) {
    peers.remove(peer);
    if (phase instanceof Discovering) {
      stopAwaiting(peer);
    } else if (isFetchingFrom(peer)) {
      fail(peer, local, false);
    } else {
      claims.remove(peer);
    }
  }

  private void claim(PeerId peer, UInt256 head) {
    switch (phase) {
      case Discovering _ -> {
        claims.put(peer, head);
        stopAwaiting(peer);
      }
      // Do not switch peers in the middle of a sync, even if this one claims a higher head.
      // Otherwise lying peers could keep interrupting the sync from an honest one.
      case Fetching _, BackingOff _ -> highestClaim = highestClaim.max(head);
      case Live _ when head.isAfter(local) -> {
        claims.clear();
        claims.put(peer, head);
        if (failures > 0) {
          requestHeads();
        } else {
          endDiscovery();
        }
      }
      case Idle _, Live _ -> {}
    }
  }

  private void stopAwaiting(PeerId peer) {
    if (!(phase instanceof Discovering(var awaited))) {
      return;
    }
    awaited.remove(peer);
    if (awaited.isEmpty() && !claims.isEmpty()) {
      endDiscovery();
    }
  }

  private void advance(UInt256 head) {
    switch (phase) {
      case Discovering _, BackingOff _ -> local = local.max(head);
      case Live _ when !head.equals(local) -> {
        local = head;
        effects.add(new Announce(new HeadSyncStatus.Live(head)));
      }
      case Idle _, Fetching _, Live _ -> {}
    }
  }

  private void wakeUp() {
    switch (phase) {
      case Discovering _ when !claims.isEmpty() -> endDiscovery();
      case Discovering _, Live _ -> requestHeads();
      case BackingOff _ -> fetch();
      case Idle _, Fetching _ -> {}
    }
  }

  private void endDiscovery() {
    highestClaim = Collections.max(claims.values());
    fetch();
  }

  private void fetch() {
    var source = nextSource();
    if (source.isPresent()) {
      requestPage(source.get());
    } else if (isBehind()) {
      restart(local, failures);
    } else {
      goLive();
    }
  }

  /**
   * Requests the next page of preconfirmations from a peer. After failures the request starts at an
   * earlier block, in case this node is on a different fork.
   */
  private void requestPage(PeerId peer) {
    phase = new Fetching(peer);
    if (failures < MAX_FAILURES_BEFORE_LIVE) {
      effects.add(new Announce(new HeadSyncStatus.Syncing(local, highestClaim)));
    }
    var start = local.next().minus(Math.min(failures, MAX_STEPS_BACK) * STEP_BACK);
    effects.add(new RequestPage(peer, start.max(UInt256.of(1))));
  }

  private void nextPage(PageValidated page) {
    if (page.hasNewBlocks() && page.local().isAfter(local)) {
      local = page.local();
      failures = 0;
      fetch();
    } else {
      fail(page.peer(), page.local(), true);
    }
  }

  /** Stops syncing from a peer whose request failed, then schedules a retry or ends the sync. */
  private void fail(PeerId peer, UInt256 reached, boolean hasResponded) {
    local = local.max(reached);
    claims.remove(peer);
    failures++;
    if (nextSource().isPresent()) {
      enter(new BackingOff(), timeouts.backOff(failures - 1));
    } else if (!hasResponded && isBehind() && failures < MAX_FAILURES_BEFORE_LIVE) {
      effects.add(new ReportGap(local, highestClaim));
      enter(new BackingOff(), timeouts.backOff(failures));
    } else {
      goLive();
    }
  }

  private void goLive() {
    if (isBehind()) {
      effects.add(new ReportGap(local, highestClaim));
    } else {
      failures = 0;
    }
    effects.add(new Announce(new HeadSyncStatus.Live(local)));
    enter(new Live(), isBehind() ? timeouts.backOff(failures) : timeouts.longestBackOff());
  }

  private void enter(CatchUpPhase next, Duration wakeUp) {
    phase = next;
    effects.add(new StartTimer(++timer, wakeUp));
  }

  /**
   * Picks the peer to sync from: the one with the lowest head above ours, because a lying peer
   * tends to claim a high head.
   */
  private Optional<PeerId> nextSource() {
    return claims.entrySet().stream()
        .filter(claim -> claim.getValue().isAfter(local))
        .min(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }

  private boolean isFetchingFrom(PeerId peer) {
    return phase.equals(new Fetching(peer));
  }

  private boolean isBehind() {
    return highestClaim.isAfter(local);
  }
}
