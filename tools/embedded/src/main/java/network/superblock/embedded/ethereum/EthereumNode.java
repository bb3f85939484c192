package network.superblock.embedded.ethereum;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;
import network.superblock.embedded.ServerCommand;
import network.superblock.embedded.StartFailedException;
import network.superblock.embedded.SupervisedProcess;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import network.superblock.jsonrpc.JsonRpcClient;

/** Runs anvil, {@link Geth}, op-geth or op-reth on loopback, and restarts it when it dies. */
public final class EthereumNode extends SupervisedProcess {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

  private final long chainId;

  /** Starts the Ethereum node and waits until its JSON-RPC responds. */
  public EthereumNode(
      String program,
      ServerCommand command,
      DataDirectory.LockedDirectory directory,
      Port port,
      long chainId) {
    super(program, command, directory, port, probe(port, chainId));
    this.chainId = chainId;
    start();
  }

  /**
   * Starts an anvil and returns when it responds.
   *
   * @throws StartFailedException if anvil is missing or fails, or the port or directory is in use
   */
  public static EthereumNode start(NodeOptions options) {
    var program = NodeBinaries.ofThisProcess().anvil();
    var directory = lock(options.data(), "anvil");
    var state = new StateFile(directory.resolve("state.json"));
    return directory.startOn(
        options.port(),
        port -> {
          var command = new AnvilCommand(program, options, state, port);
          return new EthereumNode("anvil", command, directory, port, options.genesis().chainId());
        });
  }

  public long chainId() {
    return chainId;
  }

  /** Returns a liveness probe. It checks the chain ID, in case another node has taken the port. */
  private static BooleanSupplier probe(Port port, long chainId) {
    var rpc = JsonRpcClient.of(port.http(), PROBE_TIMEOUT);
    return () -> {
      try {
        return rpc.call("eth_chainId").asString("").equals("0x" + Long.toHexString(chainId));
      } catch (UncheckedIOException | JsonRpcException | MalformedResponseException _) {
        return false;
      }
    };
  }
}
