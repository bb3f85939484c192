package network.superblock.cli.kafka;

import java.util.Optional;
import network.superblock.protocol.message.SlotRecord;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A Kafka record of the slot topic, as the CLI shows it when it replays the publisher's log.
 *
 * @param record the decoded record; empty if the replay ignored it
 * @param state the publisher's state after the record; empty if the replay ignored it
 */
public record ReplayedRecord(
    long offset, String words, Optional<SlotRecord> record, Optional<String> state) {

  static ReplayedRecord ignored(LogLine line) {
    var words = "is ignored: wrong term %d of %s".formatted(line.term(), line.sender());
    return new ReplayedRecord(line.offset(), words, Optional.empty(), Optional.empty());
  }

  /**
   * Describes a slot topic record that the replay skips because no earlier record names a leader.
   * This can happen after Kafka's retention has deleted the start of the topic.
   */
  static ReplayedRecord beforeAnyClaim(LogLine line) {
    return new ReplayedRecord(
        line.offset(),
        "is skipped: no leader has claimed the log yet",
        Optional.empty(),
        Optional.empty());
  }

  String line() {
    return "%d  %s%s".formatted(offset, words, state.map("  [%s]"::formatted).orElse(""));
  }

  JsonNode json() {
    var json = JsonMapper.shared().createObjectNode();
    json.put("offset", offset).put("text", words);
    record.ifPresent(message -> json.set("message", PlainJson.of(message)));
    state.ifPresent(name -> json.put("state", name));
    return json;
  }
}
