package network.superblock.cli.kafka;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.superblock.cli.command.Finding;
import network.superblock.messages.TopicLayout;

/** Checks the topics' settings, which somebody else may have chosen or changed. */
public final class TopicSettings {

  private static final String SUBJECT = "the topics";

  /** All layouts require the same. A finding suggests the default retentions of this one. */
  private static final List<TopicLayout.Definition> WANTED =
      new TopicLayout((short) 1, 1, 1, Duration.ofDays(7), 16L << 30, Duration.ofDays(30))
          .definitions();

  private TopicSettings() {}

  /** Returns a finding for each of the network's topics that exists and lacks a setting. */
  public static List<Finding> check(Broker broker, Set<String> present) {
    var ours = WANTED.stream().filter(topic -> present.contains(topic.name())).toList();
    try {
      var actual = broker.configs(ours.stream().map(TopicLayout.Definition::name).toList());
      var findings =
          ours.stream()
              .map(topic -> check(topic, actual.getOrDefault(topic.name(), Map.of())))
              .filter(finding -> !finding.good())
              .toList();
      return findings.isEmpty()
          ? List.of(Finding.good(SUBJECT, "have the settings that the network needs"))
          : findings;
    } catch (IOException e) {
      return List.of(
          Finding.warning(
              SUBJECT,
              "cannot be checked for their settings",
              e.getMessage() + ". The login needs DescribeConfigs on them"));
    }
  }

  private static Finding check(TopicLayout.Definition topic, Map<String, String> actual) {
    var unmet = topic.unmetBy(actual);
    return Finding.of(
        unmet.isEmpty(),
        topic.name(),
        "needs " + String.join(", ", unmet),
        "change the topic's settings; see docs/operators/install.md, \"Use a managed Kafka\"");
  }
}
