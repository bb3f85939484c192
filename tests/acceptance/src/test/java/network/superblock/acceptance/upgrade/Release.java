package network.superblock.acceptance.upgrade;

import static network.superblock.acceptance.Handbook.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Provides the version that tests upgrade from: the last release, or the commit {@code -Dfrom}. */
public final class Release {

  /** The commit that wrote format 1, which has only version 1 of the contracts. */
  static final String FORMAT_1 = "6ccc80dc155bc033cd085143c4c1c91082310eee";

  private Release() {}

  /** Returns that version's built checkout, which a test must not change. */
  public static Path checkout() throws IOException, InterruptedException {
    return checkout(System.getProperty("from", ""));
  }

  static Path checkout(String commit) throws IOException, InterruptedException {
    var log = Path.of("target", "build-released.log");
    var build =
        new ProcessBuilder(ROOT + "/.ci/build-released", commit)
            .redirectError(log.toFile())
            .start();
    var folder = build.inputReader().readAllAsString().strip();
    assertThat(build.waitFor()).as("%s", Files.readString(log)).isZero();
    return Path.of(folder);
  }
}
