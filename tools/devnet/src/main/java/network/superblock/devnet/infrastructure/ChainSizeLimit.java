package network.superblock.devnet.infrastructure;

import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reports when a devnet's chain data exceeds a size limit, before it can fill the disk. */
public final class ChainSizeLimit implements AutoCloseable {

  private static final long GIBIBYTES = 4;

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("chain-size").factory());

  /**
   * Measures each chain's folder in {@code data} now, and then once a minute.
   *
   * @param exceeded receives an error message if a folder is too large
   */
  public ChainSizeLimit(Path data, Consumer<String> exceeded) {
    var _ = timer.scheduleWithFixedDelay(() -> check(data, exceeded), 0, 1, TimeUnit.MINUTES);
  }

  private static void check(Path data, Consumer<String> exceeded) {
    children(data.toFile())
        .filter(folder -> folder.getName().matches("l1|rollup-.*"))
        .filter(folder -> size(folder) > GIBIBYTES << 30)
        .map(folder ->
            "%s holds more than %d GiB. Start a new network with --clean"
                .formatted(folder, GIBIBYTES))
        .forEach(exceeded);
  }

  /** Returns a folder's total size in bytes. Tolerates files that are deleted during the scan. */
  private static long size(File file) {
    return file.length() + children(file).mapToLong(ChainSizeLimit::size).sum();
  }

  private static Stream<File> children(File folder) {
    return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
  }

  @Override
  public void close() {
    timer.close();
  }
}
