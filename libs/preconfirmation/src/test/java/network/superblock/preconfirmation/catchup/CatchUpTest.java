package network.superblock.preconfirmation.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.KeyType;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests catching up without I/O. */
class CatchUpTest {

  private static final PeerId HONEST = peer(1);
  private static final PeerId LIAR = peer(2);
  private static final PeerId OTHER_LIAR = peer(3);

  private final List<CatchUpEffect> history = new ArrayList<>();
  private CatchUp state = new CatchUp(new SdkConfig.Builder().timeouts);

  @Test
  void goesFromIdleToLive() {
    assertThat(on(new PeerJoined(HONEST))).isEmpty();
    assertThat(on(new ExecutionSynced(number(0))))
        .containsExactly(
            new Announce(new HeadSyncStatus.Discovering()),
            new RequestHead(HONEST),
            new StartTimer(1, Duration.ofSeconds(30)));
    assertThat(on(new HeadReceived(HONEST, number(300))))
        .containsExactly(syncing(0, 300), new RequestPage(HONEST, number(1)));
    assertThat(on(new PageValidated(HONEST, number(256), true)))
        .containsExactly(syncing(256, 300), new RequestPage(HONEST, number(257)));
    assertThat(on(new PageValidated(HONEST, number(300), true))).contains(live(300));
    assertThat(on(new LocalAdvanced(number(301)))).containsExactly(live(301));
  }

  @Test
  void looksAroundWhenAParentIsMissing() {
    join(HONEST);
    on(new ExecutionSynced(number(5)));
    on(new HeadReceived(HONEST, number(5)));
    assertThat(on(new ParentMissing())).contains(new RequestHead(HONEST));
    assertThat(on(new HeadReceived(HONEST, number(7))))
        .contains(new RequestPage(HONEST, number(6)));
    assertThat(on(new ParentMissing())).as("it is being fetched").isEmpty();
  }

  @Test
  void goesBackWithTheChain() {
    join(HONEST);
    on(new ExecutionSynced(number(5)));
    on(new HeadReceived(HONEST, number(5)));
    assertThat(on(new LocalAdvanced(number(3)))).containsExactly(live(3));
    assertThat(on(new HeadReceived(HONEST, number(5))))
        .contains(new RequestPage(HONEST, number(4)));
  }

  @Test
  void aLyingHeadStopsNobody() {
    join(HONEST, LIAR);
    on(new ExecutionSynced(number(0)));
    on(new HeadReceived(LIAR, number(1_000_000)));
    assertThat(on(new HeadReceived(HONEST, number(10))))
        .contains(new RequestPage(HONEST, number(1)));
    assertThat(on(new PageValidated(HONEST, number(10), true)))
        .contains(new RequestPage(LIAR, number(11)));
    assertThat(on(new PageValidated(LIAR, number(10), true)))
        .contains(new ReportGap(number(10), number(1_000_000)), live(10));
  }

  @Test
  void liarsWhoComeAgainDoNotPushIn() {
    join(HONEST, LIAR, OTHER_LIAR);
    on(new ExecutionSynced(number(0)));
    on(new HeadReceived(HONEST, number(500)));
    on(new HeadReceived(LIAR, number(1)));
    on(new HeadReceived(OTHER_LIAR, number(1)));
    for (var i = 0; i < 2; i++) {
      var liar = asked();
      assertThat(liar).isNotEqualTo(HONEST);
      var timer = timer(on(new PageFailed(liar, number(0))));
      on(new PeerLeft(liar));
      on(new PeerJoined(liar));
      on(new HeadReceived(liar, number(1)));
      on(new TimerFired(timer.timer()));
    }
    assertThat(asked()).isEqualTo(HONEST);
    assertThat(on(new PageValidated(HONEST, number(256), true)))
        .contains(new RequestPage(HONEST, number(257)));
  }

  @Test
  void everybodyIsAskedAgainThoughNewLiarsKeepComing() {
    join(HONEST);
    on(new ExecutionSynced(number(5)));
    on(new HeadReceived(HONEST, number(5)));
    on(new PeerJoined(LIAR));
    on(new HeadReceived(LIAR, number(6)));
    var timer = timer(on(new PageFailed(LIAR, number(5))));
    on(new PeerJoined(OTHER_LIAR));
    on(new HeadReceived(OTHER_LIAR, number(6)));
    assertThat(on(new TimerFired(timer.timer()))).contains(new RequestHead(HONEST));
  }

  @Test
  void everybodyIsAskedAgainThoughLiarsSendEmptyPages() {
    join(HONEST);
    on(new ExecutionSynced(number(5)));
    on(new HeadReceived(HONEST, number(5)));
    on(new PeerJoined(LIAR));
    on(new HeadReceived(LIAR, number(6)));
    assertThat(on(new PageValidated(LIAR, number(5), true))).contains(live(5));
    on(new PeerJoined(OTHER_LIAR));
    assertThat(on(new HeadReceived(OTHER_LIAR, number(6)))).contains(new RequestHead(HONEST));
  }

  @Test
  void whoComesWhilePagesAreFetchedIsHeardAfterwards() {
    join(HONEST);
    on(new ExecutionSynced(number(0)));
    on(new HeadReceived(HONEST, number(10)));
    var other = peer(4);
    assertThat(on(new PeerJoined(other))).containsExactly(new RequestHead(other));
    on(new HeadReceived(other, number(20)));
    assertThat(on(new PageValidated(HONEST, number(10), true)))
        .contains(new RequestHead(other))
        .doesNotContain(live(10));
    on(new HeadReceived(HONEST, number(10)));
    assertThat(on(new HeadReceived(other, number(20))))
        .contains(new RequestPage(other, number(11)));
  }

  @Test
  void isNotLiveBecauseItsOnlyHelperFailed() {
    for (var failure : List.of(new PageFailed(HONEST, number(256)), new PeerLeft(HONEST))) {
      state = new CatchUp(new SdkConfig.Builder().timeouts);
      join(HONEST);
      on(new ExecutionSynced(number(0)));
      on(new HeadReceived(HONEST, number(5000)));
      on(new PageValidated(HONEST, number(256), true));
      var effects = on(failure);
      assertThat(effects).contains(new ReportGap(number(256), number(5000)));
      assertThat(effects).noneMatch(Announce.class::isInstance);
      on(new PeerJoined(HONEST));
      on(new TimerFired(timer(effects).timer()));
      assertThat(on(new HeadReceived(HONEST, number(5000))))
          .contains(new RequestPage(HONEST, number(241)));
    }
  }

  @Test
  void oneWhoClaimsMuchAndNeverRespondsDoesNotKeepItFromBeingLiveForEver() {
    join(LIAR);
    on(new ExecutionSynced(number(0)));
    var last = new ArrayList<HeadSyncStatus>();
    for (var i = 0; i < 12; i++) {
      var effects = new ArrayList<>(on(new HeadReceived(LIAR, number(1000))));
      var failed = on(new PageFailed(LIAR, number(0)));
      effects.addAll(failed);
      effects.addAll(on(new TimerFired(timer(failed).timer())));
      for (var effect : effects) {
        if (effect instanceof Announce(var status)) {
          last.add(status);
        }
      }
    }
    assertThat(last.subList(0, 5)).noneMatch(HeadSyncStatus.Live.class::isInstance);
    assertThat(last.subList(last.size() - 5, last.size()))
        .as("and it does not waver")
        .allMatch(HeadSyncStatus.Live.class::isInstance);
  }

  /** Gossip goes on meanwhile, which is no merit of whoever was asked. */
  @Test
  void noMoreDoesOneWhoSendsEmptyPagesOrNoneWhileGossipGoesOn() {
    for (var responses : List.of(true, false)) {
      state = new CatchUp(new SdkConfig.Builder().timeouts);
      join(HONEST, LIAR);
      on(new ExecutionSynced(number(5)));
      var last = new ArrayList<HeadSyncStatus>();
      for (var head = 5; head < 65; head += 5) {
        var effects = new ArrayList<>(on(new HeadReceived(HONEST, number(head))));
        effects.addAll(on(new HeadReceived(LIAR, number(1_000_000))));
        assertThat(asked()).isEqualTo(LIAR);
        var ended =
            on(
                responses
                    ? new PageValidated(LIAR, number(head + 2), false)
                    : new PageFailed(LIAR, number(head + 2)));
        effects.addAll(ended);
        on(new LocalAdvanced(number(head + 5)));
        effects.addAll(on(new TimerFired(timer(ended).timer())));
        for (var effect : effects) {
          if (effect instanceof Announce(var status)) {
            last.add(status);
          }
        }
      }
      assertThat(last).last().isInstanceOf(HeadSyncStatus.Live.class);
    }
  }

  @Test
  void staysLiveThoughNobodyReportsWhetherAnythingIsMissing() {
    join(HONEST);
    on(new ExecutionSynced(number(5)));
    var effects = on(new HeadReceived(HONEST, number(5)));
    for (var i = 0; i < 3; i++) {
      effects = on(new TimerFired(timer(effects).timer()));
      assertThat(effects).contains(new RequestHead(HONEST)).noneMatch(Announce.class::isInstance);
      on(new HeadFailed(HONEST));
    }
  }

  @Test
  void staysLiveWhileItAsksWhetherAnythingIsMissing() {
    join(HONEST, LIAR);
    on(new ExecutionSynced(number(5)));
    on(new HeadReceived(LIAR, number(5)));
    var timer = timer(on(new HeadReceived(HONEST, number(5))));
    var effects = on(new TimerFired(timer.timer()));
    assertThat(effects).contains(new RequestHead(HONEST), new RequestHead(LIAR));
    assertThat(effects).noneMatch(Announce.class::isInstance);
    on(new HeadReceived(HONEST, number(5)));
    assertThat(on(new HeadFailed(LIAR))).contains(live(5));
  }

  @Test
  void backsOffAndAsksAnotherPeerWhenThereIsNoProgress() {
    join(HONEST, LIAR);
    on(new ExecutionSynced(number(0)));
    on(new HeadReceived(LIAR, number(10)));
    on(new HeadReceived(HONEST, number(10)));
    var first = asked();
    var timer = timer(on(new PageFailed(first, number(0))));
    assertThat(timer.delay()).isEqualTo(Duration.ofMillis(500));
    assertThat(on(new TimerFired(timer.timer() - 1))).as("a late timer").isEmpty();
    on(new TimerFired(timer.timer()));
    assertThat(asked()).isNotEqualTo(first);
  }

  @Test
  void asksLessAndLessOftenWhileNobodyShowsWhatIsMissing() {
    join(LIAR);
    var delays = new ArrayList<Duration>();
    on(new ExecutionSynced(number(0)));
    for (var i = 0; i < 9; i++) {
      on(new HeadReceived(LIAR, number(10)));
      var again = timer(on(new PageValidated(LIAR, number(0), true)));
      delays.add(again.delay());
      on(new TimerFired(again.timer()));
    }
    assertThat(delays)
        .isSorted()
        .startsWith(Duration.ofSeconds(1))
        .endsWith(Duration.ofSeconds(30));
  }

  @Test
  void looksFurtherBackAfterAFailure() {
    join(HONEST, LIAR);
    on(new ExecutionSynced(number(100)));
    on(new HeadReceived(LIAR, number(110)));
    on(new HeadReceived(HONEST, number(110)));
    var timer = timer(on(new PageValidated(asked(), number(100), true)));
    assertThat(on(new TimerFired(timer.timer())))
        .anyMatch(effect -> effect instanceof RequestPage page && page.start().equals(number(85)));
  }

  @Test
  void doesNotBlameAPeerForItsOwnStorage() {
    join(HONEST);
    on(new ExecutionSynced(number(0)));
    on(new HeadReceived(HONEST, number(10)));
    var timer = timer(on(new PageNotValidated(HONEST, number(3))));
    assertThat(on(new TimerFired(timer.timer()))).contains(new RequestPage(HONEST, number(4)));
  }

  @Test
  void whatGossipBroughtMeanwhileIsNoGap() {
    join(HONEST);
    on(new ExecutionSynced(number(0)));
    on(new HeadReceived(HONEST, number(10)));
    assertThat(on(new PageFailed(HONEST, number(10)))).contains(live(10));
  }

  @Test
  void unresponsivePeersAreNotTheOnlyOnesAsked() {
    for (var seed = 1; seed <= 20; seed++) {
      join(peer(seed));
    }
    var asked = new HashSet<PeerId>();
    var effects = on(new ExecutionSynced(number(0)));
    for (var round = 0; round < 3; round++) {
      for (var effect : effects) {
        if (effect instanceof RequestHead ask) {
          asked.add(ask.peer());
        }
      }
      effects = on(new TimerFired(timer(effects).timer()));
    }
    assertThat(asked).hasSize(20);
  }

  @Test
  void isLiveAtOnceWhereNothingIsMissing() {
    join(HONEST);
    on(new ExecutionSynced(number(7)));
    assertThat(on(new HeadReceived(HONEST, number(7)))).contains(live(7));
    assertThat(on(new PeerJoined(LIAR))).containsExactly(new RequestHead(LIAR));
    assertThat(on(new HeadReceived(LIAR, number(9)))).contains(new RequestPage(LIAR, number(8)));
  }

  @Test
  void beginsAgainAfterAReorganisation() {
    join(HONEST);
    on(new ExecutionSynced(number(7)));
    on(new HeadReceived(HONEST, number(7)));
    assertThat(on(new Reorganised(number(4)))).contains(new RequestHead(HONEST));
    assertThat(on(new HeadReceived(HONEST, number(7))))
        .contains(new RequestPage(HONEST, number(5)));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void neverStandsStill(long seed) {
    var random = new Random(seed);
    var peers = List.of(peer(1), peer(2), peer(3), peer(4));
    on(new ExecutionSynced(number(0)));
    for (var i = 0; i < 5000; i++) {
      var some = peers.get(random.nextInt(4));
      var height = number(random.nextInt(1000));
      var event =
          switch (random.nextInt(9)) {
            case 0 -> new PeerJoined(some);
            case 1 -> new PeerLeft(some);
            case 2 -> new HeadReceived(some, height);
            case 3 -> new HeadFailed(some);
            case 4 -> new PageValidated(some, height, true);
            case 5 ->
                random.nextBoolean()
                    ? new PageFailed(some, height)
                    : new PageNotValidated(some, height);
            case 6 -> new LocalAdvanced(height);
            case 7 -> new Reorganised(height);
            default -> new TimerFired(random.nextLong(history.size() + 2L));
          };
      on(event);
      if (random.nextInt(4) > 0) {
        continue;
      }
      var wakeUp =
          awaited() instanceof StartTimer started
              ? new TimerFired(started.timer())
              : new PageFailed(asked(), height);
      assertThat(on(wakeUp))
          .as("the last timer or page wakes it")
          .anyMatch(it -> it instanceof RequestPage || it instanceof StartTimer);
    }
  }

  private List<CatchUpEffect> on(CatchUpEvent event) {
    var effects = state.on(event);
    history.addAll(effects);
    return effects;
  }

  private void join(PeerId... peers) {
    for (var peer : peers) {
      on(new PeerJoined(peer));
    }
  }

  private PeerId asked() {
    return ((RequestPage) awaited()).peer();
  }

  private CatchUpEffect awaited() {
    return history.reversed().stream()
        .filter(it -> it instanceof RequestPage || it instanceof StartTimer)
        .findFirst()
        .orElseThrow();
  }

  private static StartTimer timer(List<CatchUpEffect> effects) {
    return effects.stream()
        .filter(StartTimer.class::isInstance)
        .map(StartTimer.class::cast)
        .findFirst()
        .orElseThrow();
  }

  private static Announce syncing(long local, long remote) {
    return new Announce(new HeadSyncStatus.Syncing(number(local), number(remote)));
  }

  private static Announce live(long head) {
    return new Announce(new HeadSyncStatus.Live(number(head)));
  }

  private static UInt256 number(long value) {
    return UInt256.of(value);
  }

  private static PeerId peer(int seed) {
    var bytes = new byte[32];
    bytes[0] = (byte) seed;
    return new Identity(KeyType.ED25519, ByteString.copyFrom(bytes)).peerId();
  }
}
