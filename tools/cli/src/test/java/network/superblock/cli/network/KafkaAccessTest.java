package network.superblock.cli.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.cli.command.RefusedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** 'network init' takes no Kafka login that the network could not use. */
class KafkaAccessTest {

  private static final String SASL = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n";
  private static final String JAAS = "sasl.jaas.config=";
  private static final String LOGIN = "x.Module required username=\"admin\" password=\"HUSH\";";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "# security.protocol=SASL_SSL\n",
        "security.protocl=SASL_SSL\n",
        "security.protocol=\n",
        JAAS + LOGIN,
        "security.protocol=PLAINTEXT\n" + JAAS + LOGIN,
        SASL + JAAS,
        SASL + JAAS + "x.Module required username=\"admin\" password=\"\";",
        SASL + JAAS + "x.Module required password=\"HUSH\";",
        SASL + JAAS + "x.Module required username=\"admin\" password=\"HUSH\"",
        SASL + JAAS + "x.Module\u00a0required\u00a0username=\"admin\"\u00a0password=\"HUSH\";"
      })
  void aFileWithoutAUsableLoginIsNamed(String text) {
    assertThatThrownBy(() -> adopt(text))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("admin.properties")
        .hasMessageNotContaining("HUSH");
    assertThat(directory.resolve("secret/admin.jaas")).doesNotExist();
  }

  @Test
  void aFileMaySayThatKafkaHasNoLogins() throws IOException {
    assertThat(adopt("security.protocol=PLAINTEXT").createLogins()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "HUSH"})
  void aServicesLoginInTheFolderMustBeUsableToo(String text) throws IOException {
    var access = adopt(SASL + JAAS + LOGIN);
    assertThat(access.createLogins()).contains("slot-service.jaas");

    Files.writeString(directory.resolve("secret/slot-service.jaas"), text);

    assertThatThrownBy(access::createLogins)
        .hasMessageContaining("slot-service.jaas")
        .hasMessageNotContaining("HUSH");
  }

  @Test
  void anEmptyCertificateCountsAsMissing() throws IOException {
    var access = adopt("security.protocol=SSL");
    Files.writeString(directory.resolve("secret/kafka-ca.crt"), "\n");

    assertThat(access.createLogins()).containsExactly("kafka-ca.crt");
  }

  private KafkaAccess adopt(String text) throws IOException {
    var folder = new NetworkFolder(directory);
    Files.createDirectories(folder.file("secret"));
    var access = new KafkaAccess(folder, new NetworkSettings(folder));
    access.adopt(Files.writeString(directory.resolve("admin.properties"), text));
    return access;
  }
}
