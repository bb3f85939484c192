package network.superblock.xtqueue.trace;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import network.superblock.contracts.AbiDecoder;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.UntrustedText;
import network.superblock.service.lifecycle.Failures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the contracts in Foundry's or Hardhat's output folder. It reads a file again after a
 * change, so a developer can rebuild while the network runs. Thread-safe.
 */
final class Artifacts {

  private static final Logger log = LoggerFactory.getLogger(Artifacts.class);

  /** Hardhat repeats each source's path, which is long for a library. */
  private static final int MAX_DEPTH = 16;

  private static final int MAX_FILES = 5_000;
  private static final long MAX_FILE_BYTES = 32 << 20;

  /** The text that stands for a library's address in unlinked bytecode. */
  private static final Pattern LIBRARY = Pattern.compile("__\\$\\p{XDigit}{34}\\$__");

  /**
   * A compiled contract.
   *
   * @param code the runtime bytecode, with zeros for immutables and library addresses
   */
  record Contract(String name, AbiDecoder abi, Bytes code) {

    boolean isDeployedAs(Bytes deployed) {
      return !code.isEmpty()
          && code.size() == deployed.size()
          && IntStream.range(0, code.size())
              .allMatch(i -> code.get(i) == 0 || code.get(i) == deployed.get(i));
    }
  }

  private record Version(Path file, long modifiedMillis, long size) {}

  private final Path folder;
  private Map<Version, Optional<Contract>> known = Map.of();

  Artifacts(Path folder) {
    this.folder = folder;
  }

  /** Returns the folder's contracts, ordered by path. Skips all files that are not artifacts. */
  synchronized List<Contract> contracts() {
    var current = new LinkedHashMap<Version, Optional<Contract>>();
    for (var file : files()) {
      var version = new Version(file, file.toFile().lastModified(), file.toFile().length());
      current.put(version, known.containsKey(version) ? known.get(version) : read(file));
    }
    known = current;
    return current.values().stream().flatMap(Optional::stream).toList();
  }

  private List<Path> files() {
    // The folder does not exist before the first build, or after a clean.
    if (Files.notExists(folder)) {
      return List.of();
    }
    try (var files =
        Files.find(
            folder,
            MAX_DEPTH,
            (file, attributes) ->
                attributes.isRegularFile()
                    && attributes.size() <= MAX_FILE_BYTES
                    && file.toString().endsWith(".json")
                    && !file.startsWith(folder.resolve("build-info")),
            FileVisitOption.FOLLOW_LINKS)) {
      return files.limit(MAX_FILES).sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      log.warn("cannot list the artifacts in {}: {}", folder, Failures.describe(e));
      return List.of();
    }
  }

  private static Optional<Contract> read(Path file) {
    try {
      var json = JsonMapper.shared().readTree(file);
      // Hardhat saves the code as a string, and Foundry inside an object.
      var deployed = json.path("deployedBytecode");
      var unlinked = (deployed.isObject() ? deployed.path("object") : deployed).asString("0x");
      var code = Bytes.fromHex(LIBRARY.matcher(unlinked).replaceAll("0".repeat(40)));
      // A file's name may include a compiler version, as in Shop.0.8.28.json.
      var name = UntrustedText.clean(file.toFile().getName().replaceFirst("\\..*", ""));
      return Optional.of(new Contract(name, new AbiDecoder(json.required("abi")), code));
    } catch (StreamReadException e) {
      log.warn("the artifact {} is not JSON: {}", file, Failures.describe(e));
      return Optional.empty();
    } catch (JacksonException | IllegalArgumentException e) {
      log.debug("{} is not an artifact: {}", file, Failures.describe(e));
      return Optional.empty();
    }
  }
}
