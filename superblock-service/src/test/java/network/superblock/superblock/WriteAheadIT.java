package network.superblock.superblock;

import static network.superblock.api.superblock.SuperblockState.FINALIZED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.superblock.service.failpoint.HeldPoint;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** What is in Postgres and on L1 when the service gets no further. */
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("acceptance")
class WriteAheadIT {

  private static final String ATTEMPTS =
      "SELECT encode(transaction, 'hex') FROM publish_attempt a JOIN superblock s"
          + " ON s.hash = a.superblock WHERE s.slot = %s";

  @AutoClose private final PublishingFixture fixture = PublishingFixture.start();

  @Test
  void aSuperblockAndItsTransactionAreStoredBeforeL1HearsOfThem() throws Exception {
    try (var held = HeldPoint.at("superblock.publication-stored")) {
      var written = fixture.build();
      assertThat(held.isReachedWithin(TestNetwork.TIMEOUT)).isTrue();

      var slot = written.closed().slot();
      assertThat(fixture.schema().texts("SELECT status FROM superblock WHERE slot = " + slot))
          .containsExactly("QUEUED");
      assertThat(
              fixture
                  .schema()
                  .texts(
                      "SELECT (p.xmin = s.xmin)::text FROM topic_position p, superblock s WHERE slot = "
                          + slot))
          .containsExactly("true");
      assertThat(onL1(fixture.schema().texts(ATTEMPTS.formatted(slot)))).containsExactly(false);
      held.release();
      fixture.mineUntil(written.built().number().value(), FINALIZED);
    }
  }

  @Test
  void whatWasSentAndNotRecordedIsKnownAgain() throws Exception {
    fixture.awaitNewestBlock();
    try (var held = HeldPoint.at("superblock.publication-sent")) {
      var written = fixture.build();
      assertThat(held.isReachedWithin(TestNetwork.TIMEOUT)).isTrue();

      var slot = written.closed().slot();
      assertThat(onL1(fixture.schema().texts(ATTEMPTS.formatted(slot)))).containsExactly(true);
      assertThat(fixture.schema().texts("SELECT status FROM superblock WHERE slot = " + slot))
          .containsExactly("QUEUED");
      fixture.stopService();
      held.release();
      fixture.restart(Map.of());
      fixture.mineUntil(written.built().number().value(), FINALIZED);
      assertThat(fixture.schema().texts(ATTEMPTS.formatted(slot))).hasSize(1);
    }
  }

  private List<Boolean> onL1(List<String> transactions) {
    return transactions.stream().map(fixture.l1::knows).toList();
  }
}
