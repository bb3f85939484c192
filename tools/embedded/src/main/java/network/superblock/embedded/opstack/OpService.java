package network.superblock.embedded.opstack;

import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;
import network.superblock.embedded.ServerCommand;
import network.superblock.embedded.SupervisedProcess;
import network.superblock.jsonrpc.JsonRpcClient;

/**
 * Builds the command line of op-node, op-supernode, op-batcher or op-conductor.
 *
 * @param flags evaluated at each start
 */
record OpService(String program, Port port, Supplier<List<String>> flags) implements ServerCommand {
  static final String SUPERNODE = "op-supernode";

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

  /**
   * Prepares an OP Stack program's process without starting it. It logs to the folder {@code name}.
   */
  static SupervisedProcess process(
      OpConfig config, String name, String program, Port port, Supplier<List<String>> flags) {
    var directory =
        SupervisedProcess.lock(DataDirectory.kept(config.root().resolve(name)), program);
    var rpc = JsonRpcClient.of(addressOf(config, program, port), PROBE_TIMEOUT);
    var command = new OpService(program, port, flags);
    return new SupervisedProcess(program, command, directory, port, () -> responds(rpc));
  }

  /** Returns an OP Stack service's JSON-RPC URL. op-supernode has one path per chain. */
  static URI addressOf(OpConfig config, String program, Port port) {
    return program.equals(SUPERNODE)
        ? port.http().resolve("/" + config.options().chainId)
        : port.http();
  }

  private static boolean responds(JsonRpcClient rpc) {
    try {
      rpc.call("health_status");
      return true;
    } catch (UncheckedIOException _) {
      return false;
    }
  }

  @Override
  public List<String> prepare() {
    var line = new ArrayList<>(flags.get());
    line.addFirst(OpPrograms.ofThisProcess().path(program));
    line.add("--rpc.addr=127.0.0.1");
    line.add("--rpc.port=" + port.number());
    return line;
  }

  /**
   * Stops the OP Stack's services with SIGKILL, since they recover their state from L1 and the
   * execution client. A clean stop would wait for op-batcher to post all pending blocks.
   */
  @Override
  public String stopSignal() {
    return "KILL";
  }
}
