package network.superblock.devnet.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.DevnetOptions;
import network.superblock.embedded.StartFailedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkFileTest {

  @TempDir private Path data;

  /** Release 0.2.0 wrote protocol version 7, and no format. */
  @ParameterizedTest
  @ValueSource(ints = {6, 7})
  void opensTheFolderOfAnEarlierRelease(int protocol) throws IOException {
    save("\"protocol\": " + protocol);

    assertThat(new NetworkFile(data).read().map(NetworkFacts::id)).contains("devnet-01020304");
  }

  @Test
  void keepsWhatALaterReleaseHasAddedToTheSameFormat() throws IOException {
    var json = save("\"protocol\": 7, \"format\": \"1 9.1.0\", \"added\": true");
    var file = new NetworkFile(data);
    var facts = file.read().orElseThrow();

    file.write(facts);

    assertThat(file.read()).contains(facts);
    assertThat(json).content().contains("added");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "protocol": 7, "format": "99 9.1.0"  | by Superblock 9.1.0 in format version 99
          "protocol": 99, "format": "1 9.1.0"  | by Superblock 9.1.0 with protocol version 99
          "protocol": 99                       | by a later release with protocol version 99
          "protocol": 7, "format": "new"       | network.json is damaged
          "protocol": ,                        | network.json is damaged
          """)
  void refusesWhatItCannotReadAndLeavesItAlone(String fields, String reason) throws IOException {
    var json = save(fields);
    var before = Files.readString(json);

    assertThatThrownBy(() -> new NetworkFile(data).read())
        .isInstanceOf(StartFailedException.class)
        .hasMessageContaining(reason)
        .hasMessageNotContaining("--clean");
    assertThatThrownBy(() -> Devnet.start(DevnetOptions.keptIn(data), _ -> {}))
        .hasMessageContaining(reason);
    assertThat(json).hasContent(before);
    assertThat(data.toFile().list()).containsExactly("network.json");
  }

  private Path save(String fields) throws IOException {
    return Files.writeString(
        data.resolve("network.json"),
        """
        { %s, "id": "devnet-01020304", "genesis": "2026-01-01T00:00:00Z", "genesisHash": "0x%s",
          "slot": "PT12S", "chains": 2, "client": "ANVIL" }
        """
            .formatted(fields, "ab".repeat(32)));
  }
}
