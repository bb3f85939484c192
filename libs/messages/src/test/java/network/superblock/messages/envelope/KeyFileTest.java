package network.superblock.messages.envelope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.ethereum.signature.SigningKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyFileTest {

  private static final String HEX = "11".repeat(32);
  private static final SigningKey KEY = SigningKey.fromHex(HEX);

  @Test
  void readsAFileWithALinesEnd(@TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("key"), "0x" + HEX + "\n");
    assertThat(KeyFile.read(file).address()).isEqualTo(KEY.address());
  }

  @Test
  void refusesALargeFile(@TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("key"), "0".repeat(1000));
    assertThatThrownBy(() -> KeyFile.read(file)).hasMessageContaining("too large");
  }
}
