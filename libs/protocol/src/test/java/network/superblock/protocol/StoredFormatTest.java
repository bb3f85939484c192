package network.superblock.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredFormatTest {

  @Test
  void namesTheReleaseThatIsBuilt() throws IOException {
    assertThat(Files.readString(Path.of("pom.xml")))
        .contains("<version>" + StoredFormat.RELEASE + "</version>");
  }

  @Test
  void readsItsOwnFormatWhicheverReleaseWroteIt() {
    assertThat(StoredFormat.parse(StoredFormat.WRITTEN.toString()).refusal("it")).isEmpty();
    assertThat(StoredFormat.parse("1 9.0.0-rc.1").refusal("it")).isEmpty();
  }

  @Test
  void refusesANewerFormatAndNamesBothReleases() {
    assertThat(StoredFormat.parse("10 9.0.0").refusal("the file", 9))
        .contains(
            "the file was written by Superblock 9.0.0 in format version 10, but this is Superblock "
                + StoredFormat.RELEASE
                + ", which reads up to format version 9. Run Superblock 9.0.0 or later");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "2", "0 1.0", "02 1.0", "-1 1.0", "9999999999 1.0", "2 \u001b[2J"})
  void refusesAMalformedMark(String mark) {
    assertThatIllegalArgumentException().isThrownBy(() -> StoredFormat.parse(mark));
  }
}
