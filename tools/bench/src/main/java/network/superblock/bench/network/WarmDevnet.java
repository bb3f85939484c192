package network.superblock.bench.network;

import java.io.IOException;
import java.util.function.Consumer;
import network.superblock.devnet.network.RollupClient;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this build's devnet running from one benchmark to the next. Its JVMs need minutes to start,
 * and more minutes of load until they have compiled their code.
 */
public final class WarmDevnet implements AutoCloseable {

  private record Running(RollupClient client, DevnetProcess devnet) {}

  private @Nullable Running running;

  /** Returns the devnet, with a process for each service. One on another client stops first. */
  public DevnetProcess on(RollupClient client, Consumer<String> progress) throws IOException {
    if (running == null || running.client() != client) {
      close();
      running = new Running(client, DevnetProcess.start(DevnetHost.inProcesses(client), progress));
    }
    return running.devnet();
  }

  /** Stops the devnet. The next call of {@link #on} starts a new one. */
  @Override
  public void close() {
    var last = running;
    running = null;
    if (last != null) {
      last.devnet().close();
    }
  }
}
