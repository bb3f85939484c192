package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.LIMIT;
import static network.superblock.market.TraderRole.LOCAL_TRADER;
import static network.superblock.market.TraderRole.MOVER;
import static network.superblock.market.TraderRole.NEWCOMER;
import static network.superblock.market.TraderRole.NONCE_THIEF;
import static network.superblock.market.TraderRole.ONE_BLOCK;
import static network.superblock.market.TraderRole.RELAYED_SWAPPER;
import static network.superblock.market.TraderRole.ROUTED_SWAPPER;
import static network.superblock.market.TraderRole.SPONSORED_SWAPPER;
import static network.superblock.market.TraderRole.SWAPPER;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import network.superblock.market.BookedXt;
import network.superblock.market.Crowd;
import network.superblock.market.Market;
import network.superblock.market.Trade;
import network.superblock.market.TraderRole;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the market on anvil, so that it is tested on a machine without the other clients too. */
@WholeNetwork
@Timeout(400)
@Tag("nightly")
class MarketIT {

  /** With this seed, the second swap of the first user misses its minimum. */
  private static final long SEED = 7;

  private static final Crowd UNHURRIED = Crowd.NOBODY.withPause(Duration.ofSeconds(1));

  private static TestDevnet network;

  @BeforeAll
  static void start(@TempDir Path data) {
    network = TestDevnet.start(data);
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  @Test
  void usersSwapInEveryWayAndASwapBelowItsMinimumRunsNowhere() {
    var crowd =
        UNHURRIED
            .with(SWAPPER, 1)
            .with(RELAYED_SWAPPER, 1)
            .with(NEWCOMER, 1)
            .with(ROUTED_SWAPPER, 1)
            .with(SPONSORED_SWAPPER, 1);
    try (var market = Market.open(network.forMarket(), crowd, SEED)) {
      market.start();
      awaitCommits(
          market,
          Instant.MIN,
          SWAPPER,
          RELAYED_SWAPPER,
          NEWCOMER,
          ROUTED_SWAPPER,
          SPONSORED_SWAPPER);
      Await.within(LIMIT)
          .untilAsserted(() ->
              assertThat(market.trades())
                  .anyMatch(it -> it.missesMinimum() && it.outcome() == Trade.Outcome.FAILED));
      market.stop(LIMIT);

      var books = market.awaitBalancedBooks(LIMIT);

      assertThat(books.broken()).isEmpty();
      assertThat(books.reserves().orElseThrow().delivered()).isPositive();
      assertThat(books.committed())
          .hasSizeLessThan(books.xts().size())
          .allMatch(xt -> xt.legs().size() == 2 && xt.committedAt().isPresent());
      assertThat(books.committed())
          .flatMap(BookedXt::legs)
          .as("legs whose results show both tokens")
          .anyMatch(leg -> leg.promised().size() == 2);
    }
  }

  @Test
  void theOtherUsersGoOnAfterAnOutageOfTheQueue() {
    var crowd = UNHURRIED.with(MOVER, 1).with(LOCAL_TRADER, 1).withGreedyUsers();
    try (var market = Market.open(network.forMarket(), crowd, SEED)) {
      market.start();
      awaitCommits(market, Instant.MIN, MOVER);

      network.devnet().stop("xt-queue-service");
      network.devnet().restart("xt-queue-service");

      awaitCommits(market, Instant.now(), MOVER, NONCE_THIEF, ONE_BLOCK);
      market.stop(LIMIT);
      assertThat(market.awaitBalancedBooks(LIMIT).broken()).isEmpty();
      assertThat(market.shareOfBlocksWithLocalTrades()).isPositive();
    }
  }

  private static void awaitCommits(Market market, Instant since, TraderRole... roles) {
    Await.within(LIMIT)
        .untilAsserted(() ->
            assertThat(market.trades())
                .filteredOn(it -> it.committed() && it.endedAt().isAfter(since))
                .extracting(Trade::role)
                .contains(roles));
  }
}
