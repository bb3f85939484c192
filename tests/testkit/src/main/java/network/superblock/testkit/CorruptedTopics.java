package network.superblock.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Injects invalid records into a service's input topics, and checks that the service dead-letters
 * and counts them with the right reason.
 */
public final class CorruptedTopics {

  private static final Duration LIMIT = Duration.ofSeconds(100);

  private final RawTopics raw;
  private final RunningService service;
  private final Set<String> positions = new HashSet<>();
  // The dead-letter counts, by topic and reason, before the test injected invalid records.
  private final Map<String, Map<String, Double>> countedBefore = new TreeMap<>();

  private CorruptedTopics(RawTopics raw, RunningService service) {
    this.raw = raw;
    this.service = service;
  }

  /** Injects invalid records into each topic, which must contain valid records to forge from. */
  public static CorruptedTopics corrupt(
      RawTopics raw, RunningService service, List<String> topics) {
    var all = new CorruptedTopics(raw, service);
    topics.forEach(all::corrupt);
    return all;
  }

  /** Waits until the service has dead-lettered every kind of invalid record in every topic. */
  public void awaitDeadLettered() {
    var waiting = await().atMost(LIMIT).pollInSameThread().dontCatchUncaughtExceptions();
    countedBefore.forEach((topic, before) ->
        waiting.untilAsserted(() ->
            assertThat(isDeadLettered(topic, before))
                .as(
                    "of %s %s only %s are dead-lettered",
                    topic, before.keySet(), deadLetterReasons(topic))
                .isTrue()));
  }

  private void corrupt(String topic) {
    var meters = service.prometheus();
    var before = new TreeMap<String, Double>();
    for (var each : raw.corrupt(topic)) {
      positions.add(each.position());
      before.put(each.reason(), counted(meters, topic, each.reason()));
    }
    if (!before.containsKey("BAD_SIGNATURE")) {
      throw new IllegalStateException(topic + " holds nothing that could be forged");
    }
    countedBefore.put(topic, before);
  }

  private boolean isDeadLettered(String topic, Map<String, Double> before) {
    var meters = service.prometheus();
    return before.entrySet().stream()
            .allMatch(kind -> counted(meters, topic, kind.getKey()) > kind.getValue())
        && deadLetterReasons(topic).containsAll(before.keySet());
  }

  /** Returns the rejection reasons of the injected records in the dead-letter topic. */
  private Set<String> deadLetterReasons(String topic) {
    var reasons = new HashSet<String>();
    for (var letter : raw.read(topic + ".dlt")) {
      var refusal = letter.headers().lastHeader("sbcp-refusal");
      if (refusal != null && positions.contains(new String(letter.key(), UTF_8))) {
        reasons.add(new String(refusal.value(), UTF_8).replaceFirst(":.*", ""));
      }
    }
    return reasons;
  }

  private static double counted(String meters, String topic, String reason) {
    var labels =
        List.of("topic=\"" + topic + "\"", "reason=\"" + reason.toLowerCase(Locale.ROOT) + "\"");
    return meters
        .lines()
        .filter(line -> line.startsWith("superblock_dead_letters_total{"))
        .filter(line -> labels.stream().allMatch(line::contains))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }
}
