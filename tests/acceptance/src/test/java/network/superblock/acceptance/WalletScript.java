package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.transaction.Wei;
import tools.jackson.databind.json.JsonMapper;

/**
 * A running script from {@code src/test/wallets/sponsored}, which uses a stock tool and imports
 * nothing of ours. It finds these variables:
 *
 * <ul>
 *   <li>{@code WALLET_RPC} and {@code RPC} lead to A, and {@code FAR_RPC} to B.
 *   <li>{@code KEY} and {@code ME} are its own account, with ether and its own {@code GOLD} on A.
 *   <li>{@code SILVER} is A's proxy of a token on B, where a transfer gives {@code FAR_REVERT}.
 *   <li>{@code ORACLE} is an AaveOracle with two feeds on B, and {@code RECORDER} logs its
 *       response.
 *   <li>{@code BRIDGE} and {@code ROUTER} are the network's, and {@code CLOSED} is its advice.
 * </ul>
 */
record WalletScript(Process process, Path log, DevKey user, Map<String, String> variables) {

  private static final Path LOGS = Path.of("target", "sponsored-wallets");
  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final Address BRIDGE = BridgeContract.address(MAILBOX);

  /** Deploys the contracts that the scripts need, and starts each command with its own account. */
  static Map<String, WalletScript> startAll(
      TestDevnet network, DevKey deployer, List<String> commands) throws Exception {
    Function<String, DevKey> userOf = command -> DevKey.named("plain wallet " + command);
    var users = commands.stream().map(it -> userOf.apply(it).address().toString()).toList();
    var setup =
        start(network, "node sponsored/setup.js " + String.join(" ", users), deployer, Map.of());
    setup.assertSucceeds();
    var deployed = JsonMapper.shared().readTree(setup.printed().lines().toList().getLast());
    var scripts = new HashMap<String, WalletScript>();
    for (var command : commands) {
      var user = userOf.apply(command);
      var own = new HashMap<String, String>();
      deployed
          .required(user.address().toString())
          .forEachEntry((name, value) -> own.put(name, value.asString()));
      scripts.put(command, start(network, command, user, own));
    }
    return scripts;
  }

  /** Waits for the script's end, and returns what it has printed. */
  String printed() throws Exception {
    if (!process.waitFor(LIMIT)) {
      stop();
    }
    return Files.readString(log);
  }

  void assertSucceeds() throws Exception {
    var printed = printed();
    assertThat(process.waitFor()).as("%s:%n%s", log, printed).isZero();
  }

  void assertMovesTwoGold(TestDevnet network) throws Exception {
    assertSucceeds();
    var b = new NodeClient(network.console().rpcUrl(B));
    var gold = Address.fromHex(requireNonNull(variables.get("GOLD")));
    var wrapper = b.read(BRIDGE, BridgeContract.wrapperOf(A, gold));
    Await.within(LIMIT).alias("B has the wrapper").until(() -> !b.codeAt(wrapper).isEmpty());
    Await.within(LIMIT)
        .untilAsserted(() ->
            assertThat(b.read(wrapper, TokenContract.balanceOf(user.address())))
                .isEqualTo(BigInteger.TEN.pow(18).multiply(BigInteger.TWO)));
    assertThat(b.balance(user.address())).isEqualTo(Wei.ZERO);
  }

  void stop() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  private static WalletScript start(
      TestDevnet network, String command, DevKey user, Map<String, String> own) throws IOException {
    var console = network.console();
    var shell = new ProcessBuilder("bash", "-c", command);
    var variables = shell.environment();
    variables.put("WALLET_RPC", console.url().resolve("/wallet/" + A).toString());
    variables.put("RPC", console.rpcUrl(A).toString());
    variables.put("FAR_RPC", console.rpcUrl(B).toString());
    variables.put("KEY", user.privateKey());
    variables.put("ME", user.address().toString());
    variables.put("BRIDGE", BRIDGE.toString());
    variables.put("ROUTER", CallRouterContract.address(MAILBOX).toString());
    variables.put("FAR_REVERT", "ERC20: transfer amount exceeds balance");
    variables.put(
        "CLOSED", "Superblock: this call crosses rollups. Use the network's wallet RPC or its SDK");
    variables.putAll(own);
    var log = Files.createDirectories(LOGS).resolve(command.replaceAll(".*/| .*", "") + ".log");
    shell.directory(Path.of("src/test/wallets").toFile()).redirectErrorStream(true);
    return new WalletScript(shell.redirectOutput(log.toFile()).start(), log, user, own);
  }
}
