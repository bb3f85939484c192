package network.superblock.embedded.ethereum;

import java.io.IOException;
import java.util.List;

/** Gives the command line of a node and looks after its files. */
sealed interface NodeCommand permits AnvilCommand, GethCommand {
  /** Prepares the files for a start, which may follow a kill, and returns the command line. */
  List<String> prepare() throws IOException;

  /** Runs every few seconds while the node is up. */
  default void backUp() {}
}
