package network.superblock.superblock;

import static network.superblock.api.superblock.SuperblockState.FINALIZED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import network.superblock.api.superblock.SettlementReport.PublishingState;
import network.superblock.messages.Topic;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.testkit.RecordedMetrics;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Faults that must neither stop publishing without a word, nor hide behind a healthy status. */
@Timeout(240)
@Tag("acceptance")
class RebuildIT {

  @AutoClose private final PublishingFixture fixture = PublishingFixture.start();

  @Test
  void rebuildsARefusedSuperblockOnceAndHaltsAtTheSecond() {
    fixture.build();
    var refused = fixture.write(fixture.script.build().withWrongHash());
    fixture.build();
    assertThat(fixture.awaitReason("waits to be rebuilt").status())
        .isEqualTo(PublishingState.STUCK);

    fixture.rollBack(awaitAnnounced(SettlementEvent.RebuildRequested.class));
    fixture.script.read(awaitAnnounced(SettlementEvent.VoidXts.class));
    assertThat(fixture.build().number()).isEqualTo(refused.number());
    var last = fixture.build();
    fixture.mineUntil(last.number(), FINALIZED);

    assertThat(last.built().xts()).containsAllEntriesOf(refused.built().xts());
    assertThat(fixture.script.rollBacks()).isZero();
    assertThat(fixture.metric("superblock_assembly_rebuilds_total", "")).isOne();
    if (RecordedMetrics.HAS_PROMTOOL) {
      RecordedMetrics.assertRaises("SuperblockRebuilt", fixture.service().base());
    }

    fixture.write(fixture.script.build().withWrongHash());
    fixture.awaitPublishing(PublishingState.HALTED);
    fixture.assertHalted(last.number(), "its hash");
  }

  @Test
  void reportsARecordThatKafkaRefusesUntilTheLimitIsRaised() {
    fixture.limitRecordsTo(100);
    try {
      fixture.build();

      assertThat(fixture.awaitReason("max.message.bytes").status())
          .isEqualTo(PublishingState.STUCK);
      assertThat(fixture.service().health("kafkaWrites").reason())
          .contains("superblock_status", "sbcp.superblock");
      assertThat(fixture.metric("superblock_dependency_available", "kafka-writes")).isZero();
      assertThat(fixture.metric("superblock_publishing_stuck", "")).isOne();
    } finally {
      fixture.limitRecordsTo(Topic.SUPERBLOCK.maxMessageBytes());
    }

    fixture.awaitPublishing(PublishingState.WORKING);
    assertThat(fixture.service().health("kafkaWrites").isUp()).isTrue();
  }

  private <E> E awaitAnnounced(Class<E> type) {
    return fixture
        .await()
        .until(
            () -> fixture.announced().stream().filter(type::isInstance).map(type::cast).findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }
}
