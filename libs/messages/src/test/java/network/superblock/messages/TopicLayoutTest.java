package network.superblock.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicLayoutTest {

  private static final String LIMIT = "max.decompressed.message.bytes";
  private static final List<TopicLayout.Definition> ALL =
      new TopicLayout((short) 3, 2, 8, Duration.ofDays(7), 16L << 30, Duration.ofDays(30))
          .definitions();

  @Test
  void aBrokerWithoutTheDecompressionLimitStoresNothingCompressed() {
    var vote = named("sbcp.vote");

    var older = vote.fallbackAfter("Unknown topic config name: " + LIMIT).orElseThrow();

    assertThat(older.configs())
        .containsEntry("compression.type", "uncompressed")
        .doesNotContainKey(LIMIT);
    assertThat(vote.unmetBy(older.configs())).isEmpty();
    assertThat(older.fallbackAfter(LIMIT)).isEmpty();
    assertThat(vote.fallbackAfter("Unable to replicate the partition 3 time(s)")).isEmpty();
  }

  @Test
  void ourOwnSettingsAndMoreGenerousOnesAreEnough() {
    assertThat(ALL).allSatisfy(topic -> assertThat(topic.unmetBy(topic.configs())).isEmpty());
    assertThat(unmet("sbcp.vote", Map.of("max.message.bytes", "99999999", "retention.ms", "-1")))
        .isEmpty();
  }

  @Test
  void namesEachSettingThatWouldLoseRecordsOrAdmitABomb() {
    assertThat(unmet("sbcp.block", Map.of("max.message.bytes", "1048588")))
        .containsExactly("max.message.bytes=" + Topic.BLOCK.maxMessageBytes());
    assertThat(
            unmet(
                "sbcp.slot",
                Map.of(
                    "retention.ms",
                    "604800000",
                    "cleanup.policy",
                    "compact",
                    "unclean.leader.election.enable",
                    "true")))
        .containsExactly(
            "cleanup.policy=delete", "retention.ms=-1", "unclean.leader.election.enable=false");
    assertThat(unmet("sbcp.vote", Map.of(LIMIT, "2147483639")))
        .singleElement()
        .asString()
        .contains(LIMIT);
    assertThat(unmet("sbcp.vote", Map.of("compression.type", "zstd"))).hasSize(1);
  }

  @Test
  void noTopicInheritsARetentionFromTheBroker() {
    assertThat(ALL)
        .allSatisfy(
            topic -> assertThat(topic.configs()).containsKeys("retention.ms", "retention.bytes"));
  }

  @Test
  void namesARetentionThatEndsBeforeL1IsFinal() {
    assertThat(unmet("sbcp.block", Map.of("retention.bytes", "104857600")))
        .containsExactly("retention.bytes=-1");
    assertThat(unmet("sbcp.xt", Map.of("retention.ms", "300000")))
        .containsExactly("retention.ms=604800000");
    assertThat(unmet("sbcp.slot", Map.of("retention.bytes", "1048576")))
        .containsExactly("retention.bytes=17179869184");
  }

  @Test
  void anOperatorMayChooseAnotherRetentionThatIsLongEnough() {
    var hour = Map.of("retention.ms", "3600000", "retention.bytes", Long.toString(32L << 30));
    assertThat(unmet("sbcp.block", hour)).isEmpty();
    assertThat(unmet("sbcp.slot", Map.of("retention.bytes", "1073741824"))).isEmpty();
    assertThat(unmet("sbcp.slot", Map.of("retention.bytes", "-1"))).isEmpty();
    assertThat(unmet("sbcp.xt.dlt", Map.of("retention.ms", "1", "retention.bytes", "1"))).isEmpty();
  }

  private static List<String> unmet(String topic, Map<String, String> changes) {
    var actual = new HashMap<>(named(topic).configs());
    actual.putAll(changes);
    return named(topic).unmetBy(actual);
  }

  private static TopicLayout.Definition named(String name) {
    return ALL.stream().filter(topic -> topic.name().equals(name)).findAny().orElseThrow();
  }
}
