package network.superblock.relayer.postgres;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.XtId;
import network.superblock.relayer.RelayerApplication;
import network.superblock.relayer.postgres.SponsoredTxRepository.Status;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.TestRepositories;
import network.superblock.testkit.SharedPostgres;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DuplicateKeyException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@Tag("acceptance")
class SponsoredTxRepositoryIT {

  private static final TestRepositories DATABASE =
      new TestRepositories(
          SharedPostgres.databaseOf(SponsoredTxRepositoryIT.class), RelayerApplication.NAME);
  private static final Instant NOW = Instant.parse("2027-02-01T00:00:00Z");

  private record Cost(long chain, long wei) {}

  private final SponsoredTxRepository sponsoredTxs = DATABASE.of(SponsoredTxRepository.class);

  @BeforeAll
  static void migrate() {
    DATABASE.migrateTo("latest");
  }

  @Test
  void theBudgetHoldsOnEachRollupWithinAnyHour() {
    assertThat(spend(0, new Cost(1, 60), new Cost(2, 10)).block()).isTrue();
    assertThat(spend(30, new Cost(1, 41), new Cost(2, 10)).block()).isFalse();
    assertThat(spend(30, new Cost(1, 40), new Cost(2, 90)).block()).isTrue();
    sponsoredTxs.prune(NOW, NOW.plusSeconds(3_540)).block();
    assertThat(spend(59, new Cost(1, 1)).block()).isFalse();
    assertThat(spend(60, new Cost(1, 61)).block()).isFalse();
    assertThat(spend(60, new Cost(1, 60)).block()).isTrue();
  }

  @Test
  void processesThatSpendTogetherStayWithinIt() {
    var responses =
        Flux.range(0, 8)
            .flatMap(
                _ -> spend(0, new Cost(3, 60)).onErrorReturn(DuplicateKeyException.class, false));

    assertThat(responses.collectList().block()).containsOnlyOnce(true);
  }

  @Test
  void aTransactionTakesItsCallersCapacityAndAKeyOnlyUntilItEnds() {
    var hash = AbiWord.of(1);
    var orders = DATABASE.of(OrderRepository.class);
    sponsoredTxs
        .add(hash, new ChainId(1), Address.ZERO, 7, hash.bytes(), "a", Status.WAITING, NOW)
        .block();
    var start = sponsoredTxs.start(hash, Address.ZERO, new XtId(hash), hash, NOW, "{}", NOW);

    assertThat(start.repeat(1).collectList().block()).containsExactly(true, false);
    assertThat(orders.openXts().collectList().block())
        .containsExactly(new OrderRepository.OpenXt(hash, "a", Address.ZERO, new XtId(hash), true));
    assertThat(sponsoredTxs.hasCapacityFor("a", 16).block()).isFalse();
    assertThat(sponsoredTxs.hasCapacityFor("b", 16).block()).isTrue();

    sponsoredTxs
        .failed(hash, 1, "why", hash.bytes(), NOW)
        .then(sponsoredTxs.failed(hash, 0, "busy", Bytes.EMPTY, NOW))
        .block();
    assertThat(sponsoredTxs.takeDue(new ChainId(1), NOW.plusSeconds(20)).count().block()).isOne();
    assertThat(sponsoredTxs.takeDue(new ChainId(1), NOW.plusSeconds(21)).count().block()).isZero();
    sponsoredTxs.end(hash).block();

    assertThat(requireNonNull(sponsoredTxs.findById(hash).block()).reason()).isEqualTo("why");
    assertThat(
            sponsoredTxs
                .from(new ChainId(1), Address.ZERO, 7)
                .map(SponsoredTxRepository.SponsoredTxNonce::isHeld)
                .blockFirst())
        .isFalse();
    assertThat(orders.openXts().count().block()).isZero();
    assertThat(sponsoredTxs.hasCapacityFor("a", 16).block()).isTrue();
  }

  private Mono<Boolean> spend(long minute, Cost... costs) {
    return sponsoredTxs.spend(
        new JsonRows(List.of(costs)), BigDecimal.valueOf(100), NOW.plusSeconds(60 * minute));
  }
}
