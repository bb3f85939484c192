package network.superblock.api.sequencer;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** The operating mode of a sequencer that op-node drives. */
public enum Mode {
  /** The sequencer only forwards op-node's calls, and needs neither Kafka nor L1. */
  OFF,
  /**
   * A dry run: the sequencer builds its own version of each block for comparison, but op-node still
   * gets the execution client's unchanged blocks.
   */
  OBSERVE,
  /** The sequencer takes part in xTs. */
  ON;

  /** Parses a sequencer mode (off, observe or on), or throws {@link IllegalArgumentException}. */
  public static Mode of(String label) {
    for (var mode : values()) {
      if (mode.label().equals(label)) {
        return mode;
      }
    }
    throw new IllegalArgumentException("the modes are off, observe and on");
  }

  @JsonValue
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
