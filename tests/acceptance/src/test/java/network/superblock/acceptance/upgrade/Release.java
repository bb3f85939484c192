package network.superblock.acceptance.upgrade;

import static network.superblock.acceptance.Handbook.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Provides the version that tests upgrade from: the last release, or the commit {@code -Dfrom}. */
public final class Release {

  private Release() {}

  /** Returns that version's built checkout, which a test must not change. */
  public static Path checkout() throws IOException, InterruptedException {
    var log = Path.of("target", "build-released.log");
    var build =
        new ProcessBuilder(ROOT + "/.ci/build-released", System.getProperty("from", ""))
            .redirectError(log.toFile())
            .start();
    var folder = build.inputReader().readAllAsString().strip();
    assertThat(build.waitFor()).as("%s", Files.readString(log)).isZero();
    return Path.of(folder);
  }
}
