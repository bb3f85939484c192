package network.superblock.cli.kafka;

import java.util.Optional;
import network.superblock.protocol.message.SlotRecord;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A replayed record of the slot topic, with its explanation.
 *
 * @param record empty if it is ignored
 * @param state the publisher's after it, if it counts
 */
public record ReplayedRecord(
    long offset, String words, Optional<SlotRecord> record, Optional<String> state) {

  static ReplayedRecord ignored(LogLine line) {
    var words = "is ignored: wrong term %d of %s".formatted(line.term(), line.sender());
    return new ReplayedRecord(line.offset(), words, Optional.empty(), Optional.empty());
  }

  /**
   * Marks a record as skipped because no claim precedes it. Retention may have deleted the claim of
   * the leader that wrote the oldest records.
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
