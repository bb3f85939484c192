package network.superblock.cli.doctor;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import network.superblock.cli.clock.ThisMachine;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.ServiceClient;
import network.superblock.cli.command.UnreachableException;
import network.superblock.cli.xt.XtCommand;
import network.superblock.cli.xt.XtProgress;
import network.superblock.cli.xt.XtSigning;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The doctor's xT. A key calls itself without value on each rollup, so it needs no contract. */
final class TestXt {

  static final String PLACE = "the test xT";

  /** A large network must not make the test expensive. */
  private static final int MOST_ROLLUPS = 8;

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final SecureRandom RANDOM = new SecureRandom();

  private final ServiceClient queue;
  private final SigningKey key;
  private final Wei maxFee;
  private final Consumer<String> progress;

  TestXt(ServiceClient queue, SigningKey key, Wei maxFee, Consumer<String> progress) {
    this.queue = queue;
    this.key = key;
    this.maxFee = maxFee;
    this.progress = progress;
  }

  /**
   * Submits a new xT, and returns its id.
   *
   * @throws RefusedException if the key lacks ether, or the queue does not take the xT
   */
  String submit() {
    var chains = fundedRollups();
    if (chains.size() < 2) {
      throw new RefusedException(
          "an xT needs two active rollups on which %s has ether, but it has ether on %s. Fund it"
              .formatted(key.address(), chains.isEmpty() ? "none" : "only " + chains.getFirst()));
    }
    var signing = new XtSigning(calls(chains), List.of(key));
    var signed = signing.sign(XtCommand.prepare(queue, signing), maxFee, ThisMachine.now());
    var id = queue.post("/api/v1/xts", signed).path("xtId").asString("");
    progress.accept("Submitted xT %s on the rollups %s".formatted(id, chains));
    return id;
  }

  /** Follows the xT. A service may restart meanwhile, so a failed look only costs time. */
  Finding follow(String id, XtProgress.Stage goal, Duration limit) throws InterruptedException {
    var xt = new XtProgress(queue, id, goal, progress);
    var place = PLACE + " " + id;
    var deadline = ThisMachine.now().plus(limit);
    while (true) {
      var remedy = "give it more time with --xt-wait, or read its history with superblock xt get";
      try {
        if (xt.look().isPresent()) {
          return Finding.good(place, "is " + xt.last());
        }
      } catch (RefusedException | UnreachableException e) {
        remedy = String.valueOf(e.getMessage());
      }
      if (xt.hasEnded() || !ThisMachine.now().isBefore(deadline)) {
        var status = xt.last().isEmpty() ? "unknown" : xt.last();
        return Finding.bad(place, "is %s, not %s".formatted(status, goal), remedy);
      }
      Thread.sleep(XtProgress.BETWEEN_LOOKS);
    }
  }

  private List<Long> fundedRollups() {
    return new ServiceClient("slot-service", queue.at())
        .get("/api/v1/rollups")
        .path("rollups")
        .valueStream()
        .filter(rollup -> rollup.path("inCurrentSlot").asBoolean(false))
        .map(rollup -> rollup.path("chainId").asLong(0))
        .filter(this::hasEther)
        .limit(MOST_ROLLUPS)
        .toList();
  }

  private boolean hasEther(long chain) {
    try {
      var node = new NodeClient(JsonRpcClient.of(queue.at().resolve("/rpc/" + chain), TIMEOUT));
      return !node.balance(key.address()).equals(Wei.ZERO);
    } catch (NodeException _) {
      progress.accept("Rollup %d does not answer at /rpc/%d: left out".formatted(chain, chain));
      return false;
    }
  }

  /** Random data makes each xT a new one, whatever its nonces and its deadline. */
  private JsonNode calls(List<Long> chains) {
    var data = "0x" + HexFormat.of().toHexDigits(RANDOM.nextLong());
    var request = JsonMapper.shared().createObjectNode();
    var legs = request.putArray("legs");
    for (var chain : chains) {
      var call = legs.addObject().put("chainId", chain).putArray("calls").addObject();
      call.put("to", key.address().toString()).put("data", data);
    }
    return request;
  }
}
