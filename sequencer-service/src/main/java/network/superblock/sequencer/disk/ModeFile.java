package network.superblock.sequencer.disk;

import java.io.IOException;
import java.util.Optional;
import network.superblock.api.sequencer.Mode;

/** Persists an OP sequencer's operating mode (off, observe or on) as one word in a file. */
public record ModeFile(DataDirectory directory) {

  private static final String NAME = "mode";

  /**
   * Reads the stored operating mode; empty if the sequencer is new, or has lost its disk.
   *
   * @throws IllegalArgumentException if the file cannot be read or holds something else
   */
  public Optional<Mode> read() {
    try {
      return directory.read(NAME).map(word -> Mode.of(word.strip()));
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "%s: %s must hold off, observe or on"
              .formatted(DataDirectory.SETTING, directory.path().resolve(NAME)),
          e);
    }
  }

  public void write(Mode mode) throws IOException {
    directory.write(NAME, mode.label() + "\n");
  }
}
