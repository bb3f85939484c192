package network.superblock.embedded;

import java.io.IOException;
import java.util.List;

/** Gives the command line of a server and looks after its files. */
public interface ServerCommand {
  /** Prepares the files for a start, which may follow a kill, and returns the command line. */
  List<String> prepare() throws IOException;

  /** Runs every few seconds while the server is up. */
  default void backUp() {}

  /** Names the signal that stops the server. One that has nothing to save can take KILL. */
  default String stopSignal() {
    return "TERM";
  }
}
