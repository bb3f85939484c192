package network.superblock.libp2p.gossip;

import static network.superblock.libp2p.gossip.RouterScenario.unsigned;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageCacheTest {

  private final MessageCache cache = new MessageCache(3, 2, 4 << 20);

  @Test
  void theOldestGiveWayToTheBudget() {
    for (var i = 0; i < 10; i++) {
      put(i, 1 << 20);
    }
    assertThat(cache.recent("t")).isEqualTo(List.of(id(9), id(8), id(7)));
    assertThat(isThere(6)).isFalse();
    assertThat(isThere(7)).isTrue();
    put(10, 5 << 20);
    assertThat(cache.recent("t")).isEmpty();
    put(11, 1);
    assertThat(isThere(11)).isTrue();
  }

  @Test
  void aMessageIsAdvertisedForAWhileAndKeptForLonger() {
    put(1, 1);
    cache.shift();
    put(2, 1);
    assertThat(cache.recent("t")).isEqualTo(List.of(id(2), id(1)));
    cache.shift();
    assertThat(cache.recent("t")).isEqualTo(List.of(id(2)));
    assertThat(isThere(1)).isTrue();
    cache.shift();
    assertThat(isThere(1)).isFalse();
    assertThat(isThere(2)).isTrue();
  }

  private void put(int number, int size) {
    cache.put(id(number), unsigned("t", ByteString.copyFrom(new byte[size])));
  }

  private boolean isThere(int number) {
    return cache.request(id(number), RouterScenario.peer(1), 3).isPresent();
  }

  private static ByteString id(int number) {
    return ByteString.copyFromUtf8("id " + number);
  }
}
