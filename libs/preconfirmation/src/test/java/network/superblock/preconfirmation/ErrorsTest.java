package network.superblock.preconfirmation;

import static network.superblock.preconfirmation.Samples.chain;
import static network.superblock.preconfirmation.Samples.txList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.net.BindException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import network.superblock.libp2p.HostConfig;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.ssz.MalformedSszException;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.preconfirmation.storage.Faults;
import network.superblock.preconfirmation.storage.Faults.Fate;
import network.superblock.preconfirmation.storage.MemoryStorage;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import network.superblock.preconfirmation.validation.ValidationReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each failure has a type of its own, and its cause. */
@Timeout(120)
class ErrorsTest {

  private final Error bug = new StackOverflowError("made to break");

  /** What happens when a list is to be kept. */
  private volatile Runnable trouble = () -> {};

  private final TestNode a = TestNode.start(TestNode.config(), storage());

  @AfterEach
  void stop() {
    a.close();
  }

  @Test
  void ofWhatIsAskedOfTheNodeItself() {
    assertThatThrownBy(() -> a.sdk().publish(chain(2).getLast()).join())
        .cause()
        .isInstanceOfSatisfying(
            SdkException.Validation.class,
            refused -> assertThat(refused.reason()).isEqualTo(ValidationReason.MISSING_PARENT));
    assertThatThrownBy(() -> a.sdk().publish(txList(1)).join())
        .hasCauseInstanceOf(SdkException.MissingPeer.class);
    trouble =
        () -> {
          throw new SdkException.Storage("made to fail", null);
        };
    assertThatThrownBy(() -> a.sdk().publish(txList(2)).join())
        .hasCauseInstanceOf(SdkException.Storage.class);
    a.sdk().close();
    assertThatThrownBy(() -> a.sdk().publish(txList(3)).join())
        .hasCauseInstanceOf(SdkException.Shutdown.class);
  }

  @Test
  void ofWhatIsAskedOfPeers() {
    try (var b = TestNode.start()) {
      b.connect(a);
      assertThatThrownBy(() -> a.sdk().requestTxList(b.id(), txList(1).hash()).join())
          .hasCauseInstanceOf(SdkException.MissingData.class);
      b.sdk().close();
      assertThatThrownBy(() -> a.sdk().requestHead(b.id()).join())
          .hasCauseInstanceOf(SdkException.Network.class);

      var protocol = b.sdk().config().protocols().head();
      b.node().host().serve(protocol, (_, _) -> Optional.of(ByteString.copyFromUtf8("no head")));
      assertThatThrownBy(() -> a.sdk().requestHead(b.id()).join())
          .cause()
          .isInstanceOf(SdkException.Decode.class)
          .hasCauseInstanceOf(MalformedSszException.class);
      assertThat(a.node().peers().getFirst().conduct()).as("it is at fault").isNegative();
    }
  }

  @Test
  void ofAPeerThatNeverResponds() {
    var instant = Duration.ofMillis(100);
    var timeouts = new SdkConfig.Timeouts(instant, instant, instant, instant, instant, 1);
    var never = new CompletableFuture<Optional<ByteString>>();
    try (var b = TestNode.start(TestNode.config(it -> it.timeouts = timeouts)).connect(a)) {
      var protocol = a.sdk().config().protocols().head();
      a.node().host().unserve(protocol);
      a.node().host().serve(protocol, (_, _) -> never.join());
      assertThatThrownBy(() -> b.sdk().requestHead(a.id()).join())
          .hasCauseInstanceOf(SdkException.Timeout.class);
      never.complete(Optional.empty());
    }
  }

  @Test
  void ofAnAddressThatIsTaken() {
    var taken = a.node().host().addresses().getFirst().parts().subList(0, 2);
    var config = HostConfig.listeningOn(new Multiaddr(taken).toString());
    assertThatThrownBy(() ->
            P2pNode.start(
                config,
                Identity.generate(),
                TestNode.CLOCK,
                SdkMetrics.NONE,
                Duration.ofMinutes(5)))
        .isInstanceOf(SdkException.Network.class)
        .hasCauseInstanceOf(BindException.class);
  }

  @Test
  void ofAQueueThatIsFull() {
    var gate = new CompletableFuture<Boolean>();
    try (var writer = new WriterThread("test", 1)) {
      var running = new CompletableFuture<Boolean>();
      var first =
          writer.submit(() -> {
            running.complete(true);
            return gate.join();
          });
      running.join();
      var second = writer.submit(() -> true);
      assertThatThrownBy(() -> writer.submit(() -> true).join())
          .hasCauseInstanceOf(SdkException.Backpressure.class);
      gate.complete(true);
      assertThat(first.join() && second.join()).as("what was taken is done").isTrue();
    }
  }

  @Test
  void ofAWorkerThatEndedAbnormally() {
    assertThat(a.sdk().broken()).isNotDone();
    trouble =
        () -> {
          throw bug;
        };
    assertThatThrownBy(() -> a.sdk().publish(txList(1)).join()).satisfies(this::isJoin);
    assertThatThrownBy(() -> a.sdk().updateHead(ConfirmedTip.at(1)).join()).satisfies(this::isJoin);
    assertThat(a.sdk().broken().join()).hasCause(bug);
  }

  @Test
  void ofWhatWaitedBehindAnError() {
    var gate = new CompletableFuture<Boolean>();
    try (var writer = new WriterThread("test", 10)) {
      var fatal =
          writer.submit(() -> {
            gate.join();
            throw bug;
          });
      var waiting = writer.submit(() -> 1);
      gate.complete(true);
      assertThatThrownBy(fatal::join).satisfies(this::isJoin);
      assertThatThrownBy(waiting::join).satisfies(this::isJoin);
    }
  }

  private PreconfirmationStorage storage() {
    var faults =
        Faults.at((_, operation) -> {
          if (operation.equals("storeTxList")) {
            trouble.run();
          }
          return Fate.WELL;
        });
    return faults.in(new MemoryStorage(TestNode.config().caches()));
  }

  private void isJoin(Throwable failure) {
    assertThat(failure)
        .isInstanceOf(CompletionException.class)
        .cause()
        .isInstanceOf(SdkException.Join.class)
        .hasCause(bug);
  }
}
