package network.superblock.protocol;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Marks stored data with its format version and the release that wrote it. Data without a mark has
 * format version 1. The version rises only for a change that earlier releases would misread. See
 * CONTRIBUTING.md, "Staying compatible".
 */
public record StoredFormat(int version, String release) {

  /** This release's version, as in {@code pom.xml}. */
  public static final String RELEASE = "0.2.0";

  /** The format that this release writes to files and Kafka records. */
  public static final StoredFormat WRITTEN = new StoredFormat(1, RELEASE);

  /** The newest format version of files and Kafka records that this release reads. */
  private static final int NEWEST_READABLE = 1;

  private static final Pattern MARK = Pattern.compile("([1-9][0-9]{0,8}) ([0-9A-Za-z.+-]{1,64})");

  /**
   * Parses a mark such as {@code 2 0.4.0}.
   *
   * @throws IllegalArgumentException if the text is not a mark
   */
  public static StoredFormat parse(String mark) {
    var parts = MARK.matcher(mark);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "the format must be a format version and a release, such as '" + WRITTEN + "'");
    }
    return new StoredFormat(Integer.parseInt(parts.group(1)), parts.group(2));
  }

  /**
   * Explains why this release cannot read a file or a Kafka record with this mark; empty if it can.
   *
   * @param data names the data, as the start of a sentence
   */
  public Optional<String> refusal(String data) {
    return refusal(data, NEWEST_READABLE);
  }

  /** Explains why a reader of the versions up to {@code newest} cannot read data with this mark. */
  public Optional<String> refusal(String data, int newest) {
    return version <= newest
        ? Optional.empty()
        : Optional.of(
            ("%s was written by Superblock %s in format version %d, but this is Superblock %s,"
                    + " which reads up to format version %d. Run Superblock %2$s or later")
                .formatted(data, release, version, RELEASE, newest));
  }

  @Override
  public String toString() {
    return version + " " + release;
  }
}
