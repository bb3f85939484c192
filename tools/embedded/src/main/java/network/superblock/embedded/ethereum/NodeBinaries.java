package network.superblock.embedded.ethereum;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.embedded.StartFailedException;

/**
 * Finds anvil and geth: first where a setting points, then on the PATH. For anvil it also tries the
 * npm package that {@code contracts} installs.
 */
record NodeBinaries(
    Function<String, Optional<String>> setting, Path workingDirectory, String platform) {
  static NodeBinaries ofThisProcess() {
    var system = System.getProperty("os.name", "").startsWith("Mac") ? "darwin" : "linux";
    var processor = System.getProperty("os.arch", "").equals("aarch64") ? "arm64" : "amd64";
    return new NodeBinaries(
        name -> Optional.ofNullable(System.getProperty(name, System.getenv(name))),
        Path.of("").toAbsolutePath(),
        system + "-" + processor);
  }

  Path anvil() {
    var advice = "anvil not found: install Foundry or run npm ci in contracts/";
    return configured("ANVIL")
        .or(() -> onPath("anvil"))
        .or(this::packagedAnvil)
        .orElseThrow(() -> new StartFailedException(advice));
  }

  Path geth() {
    var advice =
        "geth not found: run go install github.com/ethereum/go-ethereum/cmd/geth@v1.17.12,"
            + " then set GETH to ~/go/bin/geth or put that folder on the PATH";
    return findGeth().orElseThrow(() -> new StartFailedException(advice));
  }

  Optional<Path> findGeth() {
    return configured("GETH").or(() -> onPath("geth"));
  }

  private Optional<Path> configured(String name) {
    var program = setting.apply(name).filter(value -> !value.isBlank()).map(Path::of);
    if (program.isPresent() && !Files.isExecutable(program.get())) {
      throw new StartFailedException("no program at " + program.get() + ", see " + name);
    }
    return program;
  }

  private Optional<Path> onPath(String program) {
    return Stream.of(setting.apply("PATH").orElse("").split(File.pathSeparator))
        .filter(directory -> !directory.isBlank())
        .map(directory -> Path.of(directory, program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  private Optional<Path> packagedAnvil() {
    var program = "node_modules/@foundry-rs/anvil-" + platform + "/bin/anvil";
    return Stream.iterate(workingDirectory, Objects::nonNull, Path::getParent)
        .flatMap(above -> Stream.of(above.resolve("contracts/" + program), above.resolve(program)))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
