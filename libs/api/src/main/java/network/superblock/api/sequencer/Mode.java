package network.superblock.api.sequencer;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** How much a sequencer behind op-node does. */
public enum Mode {
  /** It only forwards op-node's calls, and needs neither Kafka nor L1. */
  OFF,
  /** It also tries each block and reports on it. op-node gets the client's own blocks. */
  OBSERVE,
  /** It takes part in xTs. */
  ON;

  /** Finds a mode by its label, or throws an {@link IllegalArgumentException}. */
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
