package network.superblock.embedded.opstack;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The execution clients on which a local OP Stack chain can run. */
public enum OpClientProgram {
  OP_GETH("geth"),

  /** op-reth, whose binary the user supplies in the {@code OP_RETH} environment variable. */
  OP_RETH("reth");

  private final String engineKind;

  OpClientProgram(String engineKind) {
    this.engineKind = engineKind;
  }

  /** Returns the value for op-node's {@code --l2.enginekind}. */
  String engineKind() {
    return engineKind;
  }

  String label() {
    return "op-" + engineKind;
  }

  /** Returns whether op-geth or op-reth created a data directory; neither can read the other's. */
  static Optional<OpClientProgram> savedIn(Path directory) {
    return Stream.of(values())
        .filter(it -> Files.exists(directory.resolve(it.label() + ".pid")))
        .findFirst();
  }
}
