package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.springframework.util.FileSystemUtils;

/** Runs a folder of users' scripts, which import viem and the TypeScript SDK of a checkout. */
public final class SdkScripts {

  private static final String INSTALL =
      """
      rm -rf node_modules
      mkdir -p node_modules/@superblock
      ln -s "$SUPERBLOCK/sdk/typescript" node_modules/@superblock/sdk
      ln -s "$SUPERBLOCK/sdk/typescript/node_modules/viem" node_modules/viem
      """;

  private final Path folder;

  /** Copies the scripts into {@code folder}. Maven has built this checkout's SDK. */
  public SdkScripts(Path scripts, Path folder) throws IOException {
    this.folder = folder;
    FileSystemUtils.copyRecursively(scripts, folder);
  }

  /** Runs shell commands, which must succeed. They find the checkout in {@code SUPERBLOCK}. */
  public void run(Path checkout, String commands, Map<String, ?> variables)
      throws IOException, InterruptedException {
    var shell = new ProcessBuilder("bash", "-ec", INSTALL + commands);
    shell.environment().put("SUPERBLOCK", checkout.toString());
    variables.forEach((name, value) -> shell.environment().put(name, String.valueOf(value)));
    run(shell.directory(folder.toFile()), folder.resolve("script.log"));
  }

  /** Runs a command, which must succeed, and returns the output that it has written to a log. */
  static String run(ProcessBuilder command, Path log) throws IOException, InterruptedException {
    var process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      var exit = process.waitFor();
      assertThat(exit).as("%s", Files.readString(log)).isZero();
      return Files.readString(log);
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      System.out.print(Files.readString(log));
    }
  }
}
