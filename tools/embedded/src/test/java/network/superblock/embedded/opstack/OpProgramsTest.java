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
  private static final String GO =
      """
      case $1$3 in
        list-f) echo "$(dirname "$0")/module" ;;
        -Cbuild) cd "$2" && test -f go.sum && echo built >"$6" && chmod +x "$6" ;;
      esac
      """;

  @TempDir private Path directory;
  private final List<String> progress = new ArrayList<>();

  @Test
  void saysWhatToInstallWithoutGo() {
    var programs = new OpPrograms(Map.of("PATH", "/nowhere", "HOME", directory.toString()));

    assertThatExceptionOfType(StartFailedException.class)
        .isThrownBy(() -> programs.install(progress::add))
        .withMessageContaining(directory + "/.cache/superblock/op-stack. Install Go 1.27");
  }

  @Test
  void reportsAFailedBuildAndGoesOnFromThereTheNextTime() throws IOException {
    var failing = withGo("case $7 in *op-batcher*) echo no space; exit 1;; esac");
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

  @Test
  void buildsAProgramAgainWhenItsPinHasChanged() throws IOException {
    var programs = withGo("");
    programs.install(_ -> {});
    programs.install(progress::add);
    assertThat(progress).isEmpty();

    Files.writeString(cache().resolve("op-node.pin"), "an older go.mod");
    Files.delete(cache().resolve("op-batcher.pin"));
    programs.install(progress::add);

    assertThat(progress.subList(1, progress.size()))
        .containsExactly("building op-node (2 of 4)", "building op-batcher (3 of 4)");
  }

  @Test
  void keepsTheUsersOwnProgram() throws IOException {
    var programs = withGo("", "OP_STACK", cache());
    var own = Files.writeString(cache().resolve("op-node"), "a release");
    assertThat(own.toFile().setExecutable(true)).isTrue();

    programs.install(_ -> {});
    programs.install(progress::add);

    assertThat(own).hasContent("a release");
    assertThat(cache().resolve("op-batcher")).hasContent("built");
    assertThat(progress).isEmpty();
  }

  private Path cache() {
    return directory.resolve("superblock/op-stack");
  }

  private OpPrograms withGo(String firstLine) throws IOException {
    return withGo(firstLine, "XDG_CACHE_HOME", directory);
  }

  private OpPrograms withGo(String firstLine, String variable, Path folder) throws IOException {
    Files.createDirectories(cache().resolve("contracts"));
    Files.createDirectories(directory.resolve("module/op-core/superchain"));
    var registry = Files.createDirectories(directory.resolve("module/superchain"));
    Files.writeString(registry.resolve("superchain-configs.zip"), "");
    var go = Files.writeString(directory.resolve("go"), "#!/bin/sh\n" + firstLine + "\n" + GO);
    assertThat(go.toFile().setExecutable(true)).isTrue();
    return new OpPrograms(
        Map.of("PATH", directory + ":" + System.getenv("PATH"), variable, folder.toString()));
  }
}
