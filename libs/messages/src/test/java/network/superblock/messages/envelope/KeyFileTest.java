package network.superblock.messages.envelope;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import network.superblock.ethereum.signature.SigningKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyFileTest {

  private static final String HEX = "11".repeat(32);
  private static final SigningKey KEY = SigningKey.fromHex(HEX);

  @ParameterizedTest
  @ValueSource(strings = {"%s", "0x%s\n", "\uFEFF0x%s\r\n", "\n  %s\t\r\n\r\n"})
  void readsAKeyAsEditorsSaveIt(String form, @TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("key"), form.formatted(HEX));
    assertThat(KeyFile.read(file).address()).isEqualTo(KEY.address());
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        arguments(HEX.substring(1), UTF_8, "64 hex digits, but this has 63"),
        arguments("00" + HEX, UTF_8, "64 hex digits, but this has 66"),
        arguments("", UTF_8, "64 hex digits, but this has 0"),
        arguments("KEY=" + HEX, UTF_8, "but this has other characters"),
        arguments("{\"crypto\":{\"ciphertext\":\"" + HEX.repeat(4) + "\"}}", UTF_8, "keystore"),
        arguments("-----BEGIN EC PRIVATE KEY-----\n" + HEX, UTF_8, "PEM"),
        arguments(HEX, UTF_16, "is not UTF-8"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void namesTheFileAndTheCauseButNotTheKey(
      String text, Charset encoding, String cause, @TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("key"), text, encoding);
    assertThatThrownBy(() -> KeyFile.read(file))
        .hasMessageContainingAll(file.toString(), cause)
        .hasMessageNotContaining(HEX.substring(0, 24));
  }

  @Test
  void refusesALargeFile(@TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("key"), "0".repeat(2 << 20));
    assertThatThrownBy(() -> KeyFile.read(file)).hasMessageContaining("too large");
  }
}
