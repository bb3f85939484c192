package network.superblock.cli.network;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import network.superblock.cli.command.ApiKeyOption;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.kafka.KafkaOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Checks the files that an operator saves on Windows, with a byte-order mark and CRLF. */
class SavedFilesTest {

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"postgres-password", "sequencer-7.jwt", "rollup-7.genesis.json"})
  void theClusterGetsTheCleanText(String name) throws IOException {
    var folder = new NetworkFolder(directory);
    Files.createDirectory(folder.file("secret"));
    save(folder.secret(name), "text");
    folder.writeSecret();
    assertThat(folder.file("secret.yaml"))
        .content()
        .contains('"' + Base64.getEncoder().encodeToString("text".getBytes(UTF_8)) + '"');
  }

  @Test
  void kafkasFirstPropertyKeepsItsName() throws IOException {
    var file = save(directory.resolve("admin.properties"), "security.protocol=SSL");
    assertThat(KafkaOption.read(file)).isEqualTo(Map.of("security.protocol", "SSL"));
  }

  @Test
  void anApiKeyIsReadOrItsEncodingIsNamed() throws IOException {
    var file = save(directory.resolve("operator.key"), "sbk_key");
    var option = CommandLine.populateCommand(new ApiKeyOption(), "--api-key-file=" + file);
    assertThat(option.read()).contains("sbk_key");

    Files.writeString(file, "sbk_key", UTF_16);
    assertThatThrownBy(option::read)
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining(file + ": its encoding is not UTF-8");
  }

  private static Path save(Path file, String line) throws IOException {
    return Files.writeString(file, "\uFEFF" + line + "\r\n");
  }
}
