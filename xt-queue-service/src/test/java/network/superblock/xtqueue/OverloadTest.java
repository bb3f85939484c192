package network.superblock.xtqueue;

import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static network.superblock.xtqueue.Wallet.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.queue.CallerName;
import network.superblock.xtqueue.admission.Overload;
import network.superblock.xtqueue.domain.scheduler.Backlog;
import org.junit.jupiter.api.Test;

class OverloadTest {

  private static final CallerName HEAVY = new CallerName.IpAddress("192.0.2.1");

  @Test
  void aQuoteOnOneRollupIsRefusedOnlyIfAllItsPairsRefuse() {
    var some = overload(full(A, C), full(A, B, C));
    var all = overload(full(A, B), full(A, C));
    var light = new CallerName.IpAddress("192.0.2.2");

    assertThat(some.admitsQuote(Set.of(A), HEAVY)).isTrue();
    assertThat(some.admitsQuote(Set.of(A, C), HEAVY)).isFalse();
    assertThat(all.admitsQuote(Set.of(A), HEAVY)).isFalse();
    assertThat(all.admitsQuote(Set.of(A), light)).isTrue();
    assertThat(Overload.NONE.admitsQuote(Set.of(A), HEAVY)).isTrue();
  }

  private static Overload overload(Backlog... backlogs) {
    return new Overload(Instant.EPOCH, Set.of(A, B, C), List.of(backlogs));
  }

  private static Backlog full(ChainId... chains) {
    return new Backlog(new TreeSet<>(List.of(chains)), 12_000_000, Map.of(HEAVY, 12_000_000));
  }
}
