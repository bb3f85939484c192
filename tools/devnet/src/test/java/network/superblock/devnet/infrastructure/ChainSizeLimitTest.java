package network.superblock.devnet.infrastructure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(50)
class ChainSizeLimitTest {

  @TempDir private Path data;

  @Test
  void namesOnlyTheChainThatIsTooLarge() throws Exception {
    createSparse("kafka/log", 5);
    createSparse("l1/state.json", 3);
    createSparse("rollup-1/state.json", 3);
    createSparse("rollup-1/cache/state.json", 2);
    var reasons = new LinkedBlockingQueue<String>();

    try (var _ = new ChainSizeLimit(data, reasons::add)) {
      assertThat(reasons.take()).contains("rollup-1 holds more than 4 GiB", "--clean");
    }

    assertThat(reasons).isEmpty();
  }

  private void createSparse(String name, long gibibytes) throws IOException {
    Files.createDirectories(data.resolve(name).getParent());
    try (var file = new RandomAccessFile(data.resolve(name).toFile(), "rw")) {
      file.setLength(gibibytes << 30);
    }
  }
}
