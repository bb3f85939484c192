package network.superblock.embedded.ethereum;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.embedded.StartFailedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFileTest {

  private static final String STATE = "{\"a\":[{\"}\":\"\\\"{\"}],\"b\":{}}";

  @TempDir private Path directory;

  @Test
  void noBeginningOfAStateIsWhole() throws IOException {
    for (var length = 0; length <= STATE.length(); length++) {
      var file = Files.writeString(directory.resolve("state.json"), STATE.substring(0, length));
      assertThat(StateFile.isWhole(file)).isEqualTo(length == STATE.length());
    }
  }

  @Test
  void aCutOffFileIsReplacedByItsLastWholeCopy() throws IOException {
    var file = new StateFile(directory.resolve("state.json"));
    Files.writeString(file.path(), STATE);
    file.backUp();
    Files.writeString(file.path(), STATE.substring(0, 10));
    file.backUp();

    file.repair();

    assertThat(file.path()).hasContent(STATE);
    assertThat(directory.resolve("state-next.json")).doesNotExist();
  }

  /** Both are whole, and so may the beginning of one with the end of the other seem to be. */
  @Test
  void aFileThatIsWrittenAnewMeanwhileIsNotCopied() throws Exception {
    var versions = List.of(version('a'), version('b'));
    var file = new StateFile(directory.resolve("state.json"));
    var copy = directory.resolve("state-copy.json");
    Files.write(file.path(), versions.getFirst());
    var written = new AtomicInteger();
    var node =
        Thread.ofPlatform()
            .start(() -> {
              while (written.get() < 100) {
                write(file.path(), versions.get(written.incrementAndGet() % 2));
              }
            });
    while (written.get() < 100) {
      file.backUp();
      if (Files.exists(copy)) {
        assertThat(versions).contains(Files.readAllBytes(copy));
      }
    }
    node.join();

    file.backUp();

    assertThat(Files.mismatch(copy, file.path())).isEqualTo(-1);
  }

  private static byte[] version(char name) {
    return ("{\"a\":\"" + String.valueOf(name).repeat(2_000_000) + "\"}").getBytes(UTF_8);
  }

  private static void write(Path path, byte[] content) {
    try {
      Files.write(path, content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aCutOffFileWithoutACopyIsNotThrownAway() throws IOException {
    var file = new StateFile(directory.resolve("state.json"));
    Files.writeString(file.path(), "{\"a\":");

    assertThatExceptionOfType(StartFailedException.class)
        .isThrownBy(file::repair)
        .withMessageContaining("delete it to begin a new chain");
    assertThat(file.path()).hasContent("{\"a\":");
  }
}
