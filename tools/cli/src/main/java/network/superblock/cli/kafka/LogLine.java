package network.superblock.cli.kafka;

import java.time.Instant;
import java.util.regex.Pattern;
import network.superblock.ethereum.Bytes;

/**
 * A slot topic record as saved in a file: one line of space-separated fields.
 *
 * @param at the record's timestamp
 * @param sender the sender id from the signed headers, {@code role/name}
 * @param term the leader's term from the signed headers
 */
public record LogLine(long offset, Instant at, String sender, long term, Bytes value) {

  private static final int SHOWN = 80;
  private static final Pattern FORM =
      Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\S+) (\\d{1,18}) (0x[0-9a-f]*)");

  /** Parses one line of a slot topic dump, or throws an {@link IllegalArgumentException}. */
  static LogLine parse(String line) {
    var parts = FORM.matcher(line);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "not a record of the slot topic: " + line.substring(0, Math.min(line.length(), SHOWN)));
    }
    return new LogLine(
        Long.parseLong(parts.group(1)),
        Instant.ofEpochMilli(Long.parseLong(parts.group(2))),
        parts.group(3),
        Long.parseLong(parts.group(4)),
        Bytes.fromHex(parts.group(5)));
  }

  String text() {
    return "%d %d %s %d %s".formatted(offset, at.toEpochMilli(), sender, term, value);
  }
}
