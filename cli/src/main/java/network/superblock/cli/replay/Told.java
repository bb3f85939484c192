package network.superblock.cli.replay;

import java.util.Optional;
import network.superblock.cli.narration.PlainJson;
import network.superblock.protocol.message.SlotRecord;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a record of the slot topic means.
 *
 * @param record empty if it is ignored
 * @param state the publisher's after it, if it counts
 */
public record Told(long offset, String words, Optional<SlotRecord> record, Optional<String> state) {

  static Told ignored(LogLine line) {
    var words = "is ignored: wrong term %d of %s".formatted(line.term(), line.sender());
    return new Told(line.offset(), words, Optional.empty(), Optional.empty());
  }

  /** Where retention has cut off the log, the claim of who wrote its first records is gone. */
  static Told beforeAnyClaim(LogLine line) {
    return new Told(
        line.offset(),
        "is skipped: no leader has claimed the log yet",
        Optional.empty(),
        Optional.empty());
  }

  public String line() {
    return "%d  %s%s".formatted(offset, words, state.map("  [%s]"::formatted).orElse(""));
  }

  public JsonNode json() {
    var json = JsonMapper.shared().createObjectNode();
    json.put("offset", offset).put("text", words);
    record.ifPresent(message -> json.set("message", PlainJson.of(message)));
    state.ifPresent(name -> json.put("state", name));
    return json;
  }
}
