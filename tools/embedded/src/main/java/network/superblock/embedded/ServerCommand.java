package network.superblock.embedded;

import java.io.IOException;
import java.util.List;

/** Builds a server's command line and manages its files. */
public interface ServerCommand {
  /** Prepares the server's files, which a crash may have damaged, and returns its command line. */
  List<String> prepare() throws IOException;

  /** Backs up the server's state. Called every few seconds while the server is up. */
  default void backUp() {}

  /** Returns the signal that stops the server. A server with nothing to save can use KILL. */
  default String stopSignal() {
    return "TERM";
  }
}
