package network.superblock.libp2p.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import network.superblock.libp2p.gossip.GossipEffect.Priority;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PeerOutboxTest {

  private static final ByteString KILOBYTE = ByteString.copyFrom(new byte[1000]);

  private final PeerOutbox outbox = new PeerOutbox(3000);

  @ParameterizedTest
  @EnumSource
  void forwardedMessagesGiveWayToNewOnes(Priority next) {
    for (var i = 0; i < 3; i++) {
      outbox.offer(KILOBYTE, Priority.FORWARD);
    }
    for (var i = 0; i < 3; i++) {
      assertThat(outbox.offer(KILOBYTE, next)).isTrue();
    }
    assertThat(outbox.offer(ByteString.copyFrom(new byte[3001]), next)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"OWN", "CONTROL"})
  void otherMessagesStayAndTheBudgetHolds(Priority queued) {
    for (var i = 0; i < 3; i++) {
      assertThat(outbox.offer(KILOBYTE, queued)).isTrue();
    }
    for (var next : Priority.values()) {
      assertThat(outbox.offer(KILOBYTE, next)).isFalse();
    }
  }
}
