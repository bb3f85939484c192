package network.superblock.acceptance.upgrade;

import static network.superblock.acceptance.Handbook.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A service does not start on a database whose applied migration has since been edited. */
class ReleasedMigrationsTest {

  /** Returns the pinned migrations, in the format of {@code sha256sum}. */
  static Stream<String> pins() throws IOException {
    return Files.readAllLines(Path.of("src/test/upgrade/migrations.sha256")).stream();
  }

  @ParameterizedTest
  @MethodSource("pins")
  void aReleasedMigrationIsUnchanged(String pin) {
    var fields = pin.split(" +", 2);

    assertThat(ROOT.resolve(fields[1]))
        .as("a released migration; put your change into a new file")
        .hasDigest("SHA-256", fields[0]);
  }
}
