package network.superblock.gateway.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.function.Supplier;
import network.superblock.ethereum.ChainId;
import network.superblock.preconfirmation.History;
import network.superblock.preconfirmation.History.After;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.storage.Faults.Fate;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loses the connection at each statement of a history. The node must end with the same data. */
@Tag("acceptance")
class PostgresFailureIT {

  private static final SdkConfig.Caches CACHES = new SdkConfig.Builder().caches;
  private static final TestDatabase POSTGRES = TestDatabase.of(PostgresFailureIT.class);

  @AfterAll
  static void disconnect() {
    POSTGRES.close();
  }

  /**
   * Statement by statement, which is finer than call by call. Every statement of the history takes
   * minutes: {@code -Dhistory.step=1}.
   */
  @ParameterizedTest
  @CsvSource({"NOT_DONE,1", "DONE_UNHEARD,19"})
  void everyStatementMayFail(Fate fate, int first) {
    var whole = new FailingConnections(POSTGRES.pool(), 0, Fate.WELL);
    var expected = play(whole, fate);
    var step = Integer.getInteger("history.step", 37);
    for (var n = Math.min(first, step); n <= whole.statements(); n += step) {
      var failing = new FailingConnections(POSTGRES.pool(), n, fate);
      assertThatCode(() -> assertThat(play(failing, fate)).isEqualTo(expected))
          .as("statement %d of %d", n, whole.statements())
          .doesNotThrowAnyException();
    }
    assertThat(POSTGRES.miscountedLists()).isEmpty();
  }

  private static History.Contents play(FailingConnections connections, Fate fate) {
    var chain = POSTGRES.newChain();
    Supplier<PreconfirmationStorage> real =
        () -> TestDatabase.storage(POSTGRES.pool(), chain, CACHES);
    var failing = open(connections, chain);
    var contents = new History(real, failing, After.GOES_ON).play(fate == Fate.DONE_UNHEARD);
    connections.heal();
    assertThat(failing.size()).as("what it counted itself").isEqualTo(contents.size());
    return contents;
  }

  /** The process starts again if its first attempt fails. */
  private static PreconfirmationStorage open(FailingConnections connections, ChainId chain) {
    try {
      return TestDatabase.storage(connections, chain, CACHES);
    } catch (SdkException.Storage _) {
      return TestDatabase.storage(connections, chain, CACHES);
    }
  }
}
