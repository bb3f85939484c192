package network.superblock.embedded.opstack;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The execution clients on which an {@link OpChain} can run. */
public enum OpClientProgram {
  OP_GETH("geth"),

  /** The user brings this program, and names it in the variable {@code OP_RETH}. */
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

  /** Returns the program that has run in this folder. The other one cannot read its database. */
  static Optional<OpClientProgram> savedIn(Path directory) {
    return Stream.of(values())
        .filter(it -> Files.exists(directory.resolve(it.label() + ".pid")))
        .findFirst();
  }
}
