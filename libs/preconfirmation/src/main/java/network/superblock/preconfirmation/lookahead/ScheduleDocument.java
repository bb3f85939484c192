package network.superblock.preconfirmation.lookahead;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A full or partial schedule of preconfirmation signers, in the module README's JSON format.
 *
 * @param lastEventId the last server-sent event included; empty if the server has no event stream
 */
record ScheduleDocument(Optional<String> lastEventId, List<SlotEntry> turns) {

  private static final JsonMapper JSON = JsonMapper.shared();

  /** A time slot and the signer, if any, who may preconfirm blocks in it. */
  record SlotEntry(long start, long end, Optional<Address> signer) {}

  /**
   * Parses a schedule of preconfirmation signers from JSON.
   *
   * @throws IllegalArgumentException if any part is invalid
   */
  static ScheduleDocument parse(String json) {
    var document = tree(json);
    var turns = document.path("turns");
    if (!turns.isArray()) {
      throw new IllegalArgumentException("it has no list of \"turns\"");
    }
    var entries = new ArrayList<SlotEntry>();
    for (var turn : turns) {
      try {
        entries.add(entry(turn));
      } catch (IllegalArgumentException e) {
        // Identify the invalid schedule entry by its index, because its JSON may be long.
        throw new IllegalArgumentException("turn " + entries.size() + ": " + e.getMessage(), e);
      }
    }
    return new ScheduleDocument(document.path("lastEventId").asStringOpt(), List.copyOf(entries));
  }

  void applyTo(ScheduledLookahead lookahead) {
    for (var turn : turns) {
      turn.signer()
          .ifPresentOrElse(
              signer -> lookahead.learn(turn.start(), turn.end(), signer),
              () -> lookahead.learnVacant(turn.start(), turn.end()));
    }
  }

  private static JsonNode tree(String json) {
    try {
      return JSON.readTree(json);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("it is not JSON: " + e.getOriginalMessage(), e);
    }
  }

  private static SlotEntry entry(JsonNode turn) {
    var start = seconds(turn, "start");
    var end = seconds(turn, "end");
    if (end <= start) {
      throw new IllegalArgumentException("it ends before it starts");
    }
    var signer = turn.path("signer");
    if (signer.isNull()) {
      return new SlotEntry(start, end, Optional.empty());
    }
    if (!signer.isString()) {
      throw new IllegalArgumentException("it needs a \"signer\", an address or null");
    }
    return new SlotEntry(start, end, Optional.of(Address.fromHex(signer.stringValue())));
  }

  private static long seconds(JsonNode turn, String name) {
    var value = turn.path(name);
    if (!value.isIntegralNumber() || !value.canConvertToLong() || value.longValue() < 0) {
      throw new IllegalArgumentException("it needs a \"" + name + "\" in seconds since 1970");
    }
    return value.longValue();
  }
}
