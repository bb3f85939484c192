package network.superblock.bench.network;

import java.io.IOException;
import java.util.function.Consumer;
import network.superblock.devnet.network.RollupClient;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one devnet running from one benchmark to the next. Its JVMs need minutes to start, and more
 * minutes of load for JIT compilation.
 */
public final class WarmDevnet implements AutoCloseable {

  private record Running(RollupClient client, DevnetProcess devnet) {}

  private @Nullable Running running;
  private @Nullable DevnetMarket market;

  /** Returns the benchmarks' shared devnet, replacing it if it runs another execution client. */
  public DevnetProcess on(RollupClient client, Consumer<String> progress) throws IOException {
    if (running == null || running.client() != client) {
      close();
      running = new Running(client, DevnetProcess.start(DevnetHost.inProcesses(client), progress));
    }
    return running.devnet();
  }

  /**
   * Returns the devnet's simulated market, which has a background trader. Benchmarks share it, so
   * that its users keep the reputation that they have earned in the queue.
   */
  public DevnetMarket marketOn(RollupClient client, Consumer<String> progress) throws IOException {
    var devnet = on(client, progress);
    if (market == null) {
      progress.accept("  opening the market");
      market = new DevnetMarket(devnet, client, DevnetMarket.BUSY_POOL);
    }
    return market;
  }

  /** Stops the devnet. The next call of {@link #on} starts a new one. */
  @Override
  public void close() {
    if (market != null) {
      market.close();
      market = null;
    }
    var last = running;
    running = null;
    if (last != null) {
      last.devnet().close();
    }
  }
}
