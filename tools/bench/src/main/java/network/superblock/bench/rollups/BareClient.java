package network.superblock.bench.rollups;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import network.superblock.clients.execution.BuildResult.Built;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.clients.execution.geth.GethClient;
import network.superblock.clients.jsonrpc.CallGuardFactory;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.setup.GenesisState;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.ethereum.Genesis;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.ethereum.GethOptions;
import network.superblock.ethereum.Address;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.service.lifecycle.UnavailableException;
import okhttp3.Interceptor;

/** Runs a plain geth without Superblock, and makes it build a block each second. */
public final class BareClient implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Address NOBODY = Address.of(new byte[20]);

  private final Geth geth;
  private final GethClient client;
  private final NodeClient users;
  private final Thread thread;

  private BareClient(Rollup rollup) {
    var chain = rollup.chain();
    this.geth = Geth.start(GethOptions.of(Genesis.of(chain.value())).with(GenesisState.of(rollup)));
    var token = EngineToken.of(geth.jwtSecret(), InstantSource.system());
    this.client = new GethClient(rpc(geth.engine(), token), rpc(geth.node().rpc()), chain);
    this.users = new NodeClient(geth.node().rpc());
    // Geth serves no receipt requests until it has indexed a block.
    makeBlock(Instant.now().truncatedTo(ChronoUnit.SECONDS));
    this.thread = Thread.ofVirtual().start(this::makeBlocks);
  }

  public static BareClient start(Rollup rollup) {
    return new BareClient(rollup);
  }

  private static JsonRpcClient rpc(URI at, Interceptor... token) {
    var guard = CallGuardFactory.standalone().create("bare");
    return new JsonRpcClient(at, TIMEOUT, 8 << 20, guard, token);
  }

  /** Returns the RPC client for sending user transactions. */
  public NodeClient users() {
    return users;
  }

  public URI rpc() {
    return geth.node().rpc();
  }

  private void makeBlocks() {
    try {
      while (true) {
        var due = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        Thread.sleep(Duration.between(Instant.now(), due));
        makeBlock(due);
      }
    } catch (InterruptedException | UnavailableException _) {
      // Stop producing blocks, because this thread was interrupted or geth has shut down.
    }
  }

  private void makeBlock(Instant timestamp) {
    var attributes = BlockAttributes.after(client.head().ref(), timestamp, NOBODY);
    if (client.build(attributes, List.of(), _ -> true) instanceof Built(var payload)) {
      var _ = client.adopt(payload);
    }
  }

  @Override
  public void close() {
    thread.interrupt();

    geth.close();
  }
}
