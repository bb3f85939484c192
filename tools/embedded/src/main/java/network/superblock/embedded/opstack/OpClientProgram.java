package network.superblock.embedded.opstack;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The execution clients on which an {@link OpChain} can run. */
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

  /** Returns the client that created a data directory, since their databases are incompatible. */
  static Optional<OpClientProgram> savedIn(Path directory) {
    return Stream.of(values())
        .filter(it -> Files.exists(directory.resolve(it.label() + ".pid")))
        .findFirst();
  }
}
