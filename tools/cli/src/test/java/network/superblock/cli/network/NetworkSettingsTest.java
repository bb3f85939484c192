package network.superblock.cli.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.cli.Terminal;
import network.superblock.cli.network.NetworkSettings.Setting;
import network.superblock.protocol.StoredFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkSettingsTest {

  @TempDir private Path root;

  @Test
  void opensAFolderWithoutAFormatAndKeepsSettingsThatItDoesNotKnow() throws IOException {
    var file = Files.writeString(root.resolve("network.properties"), "NAME=example\nLATER=1\n");
    var settings = new NetworkSettings(new NetworkFolder(root));

    settings.save();

    assertThat(settings.get(Setting.NAME)).isEqualTo("example");
    assertThat(file).content().contains("LATER=1", "FORMAT=" + StoredFormat.WRITTEN);
  }

  @ParameterizedTest
  @CsvSource({
    "network init, 99 9.1.0, written by Superblock 9.1.0 in format version 99",
    "rollup join --network, 99 9.1.0, written by Superblock 9.1.0 in format version 99",
    "network init, new, 'network.properties: the format must be'"
  })
  void refusesAFormatThatItCannotReadAndLeavesTheFolderAlone(
      String command, String format, String reason) throws IOException {
    var file = Files.writeString(root.resolve("network.properties"), "FORMAT=" + format);

    var said = Terminal.run((command + " " + root).split(" "));

    assertThat(said.code()).isNotZero();
    assertThat(said.toString()).contains(reason);
    assertThat(file).hasContent("FORMAT=" + format);
    assertThat(root.toFile().list()).containsExactly("network.properties");
  }
}
