package network.superblock.embedded.ethereum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import network.superblock.embedded.StartFailedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GethBinaryTest {

  @TempDir private Path directory;

  @Test
  void saysHowToGetAMissingProgram() {
    assertThatExceptionOfType(StartFailedException.class)
        .isThrownBy(() -> search(Map.of("PATH", "/nowhere")).geth())
        .withMessageContaining("run go install github.com/ethereum/go-ethereum/cmd/geth@v1.17.12");
  }

  @Test
  void prefersTheVariableToThePathAndRefusesOneThatPointsToNothing() throws IOException {
    var told = program("told/geth-1.17");
    var onPath = program("bin/geth");
    var path = "/nowhere:" + onPath.getParent();

    assertThat(search(Map.of("PATH", path)).geth()).isEqualTo(onPath);
    assertThat(search(Map.of("PATH", path, "GETH", told.toString())).geth()).isEqualTo(told);
    assertThatExceptionOfType(StartFailedException.class)
        .isThrownBy(() -> search(Map.of("PATH", path, "GETH", "/nowhere/geth")).findGeth())
        .withMessage("no program at /nowhere/geth, see GETH");
  }

  private static NodeBinaries search(Map<String, String> variables) {
    return new NodeBinaries(name -> Optional.ofNullable(variables.get(name)), Path.of(""), "");
  }

  private Path program(String name) throws IOException {
    var file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file;
  }
}
