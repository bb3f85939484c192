package network.superblock.clients.execution.geth;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineSecretTest {

  private static final String SECRET = "5e".repeat(32);

  @TempDir private Path directory;

  @Test
  void mayHaveAByteOrderMark() throws IOException {
    var file = Files.writeString(directory.resolve("jwt"), "\uFEFF0x" + SECRET + "\r\n");
    assertThatCode(() -> EngineToken.of(file, InstantSource.system())).doesNotThrowAnyException();
  }

  @Test
  void aMissingDigitIsNamedWithoutTheSecret() throws IOException {
    var file = Files.writeString(directory.resolve("jwt"), SECRET.substring(1));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> EngineToken.of(file, InstantSource.system()))
        .withMessage(file + ": a JWT secret is 64 hex digits, but this has 63");
  }
}
