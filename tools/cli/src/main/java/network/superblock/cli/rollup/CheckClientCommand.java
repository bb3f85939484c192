package network.superblock.cli.rollup;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import network.superblock.cli.clock.ThisMachine;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.clients.check.ClientCheck;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.contracts.node.NodeClient;
import network.superblock.jsonrpc.CallGuard;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.messages.file.UnusableFileException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks that an execution client has the features Superblock needs, without a network. */
@Command(
    name = "check-client",
    description = {
      "Checks that an execution client can do all that the network needs, and says what to change.",
      "It builds one block on the client's head. It adopts no block and sends no transaction."
    })
final class CheckClientCommand implements Callable<Integer> {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final long MAX_RESPONSE_BYTES = 64 << 20;

  @Option(names = "--node", required = true, description = "the client's JSON-RPC")
  private URI node = URI.create("");

  @Option(
      names = "--engine",
      required = true,
      description = "the client's own Engine API, not the sequencer's")
  private URI engine = URI.create("");

  @Option(
      names = "--jwt-secret-file",
      required = true,
      description = "the client's --authrpc.jwtsecret")
  private Path secret = Path.of("");

  @Mixin private Output output = new Output();

  @Override
  public Integer call() {
    var token = token();
    var client = new NodeClient("the client", "--node", node);
    var ofChain = List.of(RollupChecks.gasLimit(client), RollupChecks.gasToken(client));
    ofChain.forEach(output::finding);
    var check = checkOf(node);
    var reading = findings(check.checkReads());
    reading.forEach(output::finding);
    var building =
        findings(
            check.checkBuilding(
                new JsonRpcClient(engine, TIMEOUT, MAX_RESPONSE_BYTES, CallGuard.NONE, token)));
    building.forEach(output::finding);
    var isFit = Stream.of(ofChain, reading, building).flatMap(List::stream).allMatch(Finding::good);
    output.say(
        "next",
        isFit ? "the client is ready for a sequencer" : "fix what is BAD, and run this again");
    return isFit ? Exit.OK : Exit.NO;
  }

  private EngineToken token() {
    try {
      return EngineToken.of(secret, ThisMachine::now);
    } catch (UnusableFileException e) {
      throw new RefusedException("--jwt-secret-file " + e.getMessage());
    }
  }

  /** Runs the compatibility checks of an execution client that need no Engine API. */
  static List<Finding> reading(URI node) {
    return findings(checkOf(node).checkReads());
  }

  private static ClientCheck checkOf(URI node) {
    return new ClientCheck(new JsonRpcClient(node, TIMEOUT, MAX_RESPONSE_BYTES, CallGuard.NONE));
  }

  private static List<Finding> findings(List<ClientCheck.Result> results) {
    return results.stream()
        .map(it ->
            it.failure()
                .map(why ->
                    Finding.bad(
                        "client", "cannot %s: %s".formatted(it.ability(), why), it.remedy()))
                .orElseGet(() -> Finding.good("client", "can " + it.ability())))
        .toList();
  }
}
