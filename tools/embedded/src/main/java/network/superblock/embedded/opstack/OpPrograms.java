package network.superblock.embedded.opstack;

import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.StartFailedException;
import network.superblock.ethereum.Bytes;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds op-geth, op-node, op-batcher and op-conductor, and builds them with Go if they are missing
 * or outdated. They are in the folder that {@code OP_STACK} names, or else in the user's cache. We
 * never build op-reth.
 */
public final class OpPrograms {
  private static final List<String> NAMES =
      List.of("op-geth", "op-node", "op-batcher", "op-conductor");
  private static final List<String> BUILD_FILES = List.of("build.sh", "go.mod", "go.sum");
  private static final int ERROR_LINES = 10;
  private static final int MODULES_PER_REPORT = 25;

  private final Path folder;
  private final boolean mayHoldUsersPrograms;
  private final String searchPath;
  private final String opReth;
  private final String verifier;

  OpPrograms(Map<String, String> variables) {
    var home = variables.getOrDefault("HOME", System.getProperty("user.home", ""));
    var cache = variables.getOrDefault("XDG_CACHE_HOME", home + "/.cache");
    var named = variables.getOrDefault("OP_STACK", "");
    this.folder =
        Path.of(named.isBlank() ? cache + "/superblock/op-stack" : named).toAbsolutePath();
    this.mayHoldUsersPrograms = !named.isBlank();
    this.searchPath = variables.getOrDefault("PATH", "");
    this.opReth = variables.getOrDefault("OP_RETH", "");
    this.verifier = variables.getOrDefault("OP_VERIFIER", "");
  }

  public static OpPrograms ofThisProcess() {
    return new OpPrograms(System.getenv());
  }

  /** Returns the client of a new chain: op-reth if {@code OP_RETH} names it, and else op-geth. */
  public OpClientProgram client() {
    return opReth.isBlank() ? OpClientProgram.OP_GETH : OpClientProgram.OP_RETH;
  }

  /**
   * Returns whether blocks are verified with op-geth or op-reth: as {@code OP_VERIFIER} says, or by
   * default with the same client that sequences.
   *
   * @throws StartFailedException if that variable names neither
   */
  public OpClientProgram verifier() {
    return verifier.isBlank()
        ? client()
        : Stream.of(OpClientProgram.values())
            .filter(it -> it.label().equals(verifier))
            .findFirst()
            .orElseThrow(() ->
                new StartFailedException(
                    "OP_VERIFIER must be op-geth or op-reth, not " + verifier));
  }

  /** Returns op-reth's path, and throws a {@link StartFailedException} if it is missing. */
  String opReth() {
    var program = Path.of(opReth).toAbsolutePath();
    if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
      throw new StartFailedException(
          "this client runs on op-reth, so OP_RETH must be that program's full path, not '%s'"
              .formatted(opReth));
    }
    return program.toString();
  }

  public Path folder() {
    return folder;
  }

  public boolean areInstalled() {
    return NAMES.stream().allMatch(this::has) && Files.isDirectory(folder.resolve("contracts"));
  }

  /** Returns true if a binary such as {@code op-program} is installed. */
  public boolean has(String name) {
    return Files.isExecutable(folder.resolve(name));
  }

  /** Returns the creation code of one of the OP Stack's contracts for L1. */
  Bytes creationOf(String contract) {
    var artifact = folder.resolve("contracts", contract + ".sol", contract + ".json");
    return Bytes.fromHex(JsonMapper.shared().readTree(artifact).at("/bytecode/object").asString());
  }

  /**
   * Builds the missing and outdated OP Stack binaries, and fetches the OP Stack's contracts. It
   * never replaces a binary that the user has put into {@code OP_STACK}.
   *
   * @param progress gets a line for each step
   * @throws StartFailedException if Go is missing or the build fails
   */
  public void install(Consumer<String> progress) {
    var areCurrent = NAMES.stream().allMatch(this::isCurrent);
    if (areCurrent && areInstalled()) {
      return;
    }
    if (!areCurrent
        && Stream.of(searchPath.split(File.pathSeparator))
            .noneMatch(directory -> Files.isExecutable(Path.of(directory, "go")))) {
      throw new StartFailedException(
          "the OP Stack's programs are missing or outdated in %s. Install Go 1.27 or newer to have them built, or set OP_STACK to a folder with %s"
              .formatted(folder, String.join(", ", NAMES)));
    }
    progress.accept(
        "building the OP Stack into %s. This happens once, and takes some minutes and 2 GB of disk"
            .formatted(folder));
    try (var module = DataDirectory.temporary().lock("build")) {
      for (var name : BUILD_FILES) {
        Files.write(module.resolve(name), buildFile(name));
      }
      build(module.resolve("build.sh"), progress);
    } catch (IOException e) {
      throw new StartFailedException("cannot build the OP Stack: " + e.getMessage(), e);
    }
  }

  /** Returns true if build.sh would leave a program as it is. */
  private boolean isCurrent(String name) {
    var pin = folder.resolve(name + ".pin");
    try {
      return has(name)
          && (Files.exists(pin)
              ? Arrays.equals(Files.readAllBytes(pin), buildFile("go.mod"))
              : mayHoldUsersPrograms);
    } catch (IOException e) {
      throw new StartFailedException("cannot read " + pin, e);
    }
  }

  private static byte[] buildFile(String name) throws IOException {
    try (var content = requireNonNull(OpPrograms.class.getResourceAsStream(name))) {
      return content.readAllBytes();
    }
  }

  private void build(Path script, Consumer<String> progress) throws IOException {
    var mode = mayHoldUsersPrograms ? "keep-unpinned" : "";
    var builder = new ProcessBuilder("sh", script.toString(), folder.toString(), mode);
    builder.environment().put("PATH", searchPath);
    var build = builder.redirectErrorStream(true).start();
    var errorLines = new ArrayDeque<String>();
    var modules = 0;
    try (var output = build.inputReader()) {
      for (var line = output.readLine(); line != null; line = output.readLine()) {
        if (line.startsWith("building ")) {
          progress.accept(line);
        } else if (line.startsWith("go: downloading ")) {
          if (++modules % MODULES_PER_REPORT == 0) {
            progress.accept("downloading Go modules: " + modules + " so far");
          }
        } else if (errorLines.size() < ERROR_LINES) {
          errorLines.add(line);
        }
      }
    }
    if (build.onExit().join().exitValue() != 0) {
      throw new IOException(
          "it needs npm, and Go 1.27 or newer.\n" + String.join("\n", errorLines));
    }
  }

  /** Returns a program's path, and throws a {@link StartFailedException} if it is missing. */
  String path(String name) {
    var program = folder.resolve(name);
    if (!Files.isExecutable(program)) {
      throw new StartFailedException(
          "no program at %s: './superblock devnet --client op-stack' builds it".formatted(program));
    }
    return program.toString();
  }
}
