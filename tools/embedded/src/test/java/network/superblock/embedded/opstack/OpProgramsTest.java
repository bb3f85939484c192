package network.superblock.embedded.opstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.superblock.embedded.StartFailedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A script stands in for Go here, because the real build takes minutes. CI runs the real one. */
class OpProgramsTest {
  private static final String WRITES_ITS_OUTPUT = "test -f go.sum && touch $4 && chmod +x $4";

  @TempDir private Path directory;
  private final List<String> progress = new ArrayList<>();

  @Test
  void saysWhatToInstallWithoutGo() {
    var programs = new OpPrograms(Map.of("PATH", "/nowhere", "HOME", directory.toString()));

    assertThatExceptionOfType(StartFailedException.class)
        .isThrownBy(() -> programs.install(progress::add))
        .withMessageContaining(directory + "/.cache/superblock/op-stack. Install Go 1.26");
  }

  @Test
  void reportsAFailedBuildAndGoesOnFromThereTheNextTime() throws IOException {
    var failing = withGo("case $5 in *op-batcher*) echo no space; exit 1;; esac");
    assertThatExceptionOfType(StartFailedException.class)
        .isThrownBy(() -> failing.install(_ -> {}))
        .withMessageContaining("no space");
    assertThat(failing.areInstalled()).isFalse();

    var working = withGo("");
    working.install(progress::add);

    assertThat(working.areInstalled()).isTrue();
    assertThat(progress.subList(1, progress.size()))
        .containsExactly("building op-batcher (3 of 4)", "building op-conductor (4 of 4)");
  }

  private OpPrograms withGo(String firstLine) throws IOException {
    Files.createDirectories(directory.resolve("bin/contracts"));
    var go = directory.resolve("go");
    Files.writeString(go, "#!/bin/sh\n" + firstLine + "\n" + WRITES_ITS_OUTPUT + "\n");
    assertThat(go.toFile().setExecutable(true)).isTrue();
    return new OpPrograms(
        Map.of("PATH", directory + ":" + System.getenv("PATH"), "OP_STACK", directory + "/bin"));
  }
}
