package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.transaction.Wei;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

/**
 * Crosses with stock tools that import nothing of ours. The scripts in {@code
 * src/test/wallets/sponsored} mostly wait for blocks, so they run at once. Each finds these
 * variables:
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
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@WholeNetwork
class SponsoredWalletsIT {

  private static final Path LOGS = Path.of("target", "sponsored-wallets");
  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final Address BRIDGE = BridgeContract.address(MAILBOX);

  private enum Script {
    CAST("bash sponsored/with-cast.sh"),
    VIEM("node sponsored/with-viem.js"),
    ETHERS("node sponsored/with-ethers.js"),
    WEB3("python3 sponsored/with_web3.py"),
    ORACLE("node sponsored/oracle.js");

    private final String command;

    Script(String command) {
      this.command = command;
    }

    DevKey user() {
      return DevKey.named("plain wallet " + name());
    }
  }

  private record Run(Process process, Path log) {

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

    void stop() {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private final TestDevnet network;
  private final Map<Script, Run> runs = new EnumMap<>(Script.class);
  private final Map<Script, Address> gold = new EnumMap<>(Script.class);

  SponsoredWalletsIT(TestDevnet network) {
    this.network = network;
  }

  @BeforeAll
  void startTheScripts() throws Exception {
    var command = new ArrayList<>(List.of("node sponsored/setup.js"));
    for (var script : Script.values()) {
      command.add(script.user().address().toString());
    }
    var setup = start("SETUP", shell(String.join(" ", command), Accounts.user(2)));
    setup.assertSucceeds();
    var deployed = JsonMapper.shared().readTree(setup.printed().lines().toList().getLast());
    for (var script : Script.values()) {
      var shell = shell(script.command, script.user());
      var own = deployed.required(script.user().address().toString());
      own.forEachEntry((name, value) -> shell.environment().put(name, value.asString()));
      gold.put(script, Address.fromHex(own.required("GOLD").asString()));
      runs.put(script, start(script.name(), shell));
    }
  }

  @AfterAll
  void stopTheScripts() {
    runs.values().forEach(Run::stop);
  }

  @Test
  void castCrosses() throws Exception {
    assertMovesTwoGold(Script.CAST);
  }

  @Test
  void viemCrosses() throws Exception {
    assertMovesTwoGold(Script.VIEM);
  }

  @Test
  void ethersCrosses() throws Exception {
    assertMovesTwoGold(Script.ETHERS);
  }

  @Test
  void web3PyCrosses() throws Exception {
    var printed = runOf(Script.WEB3).printed();
    assumeFalse(
        printed.contains("No module named 'web3'") || printed.contains("command not found"),
        "web3.py is missing: pip install -r src/test/wallets/requirements.txt");
    assertMovesTwoGold(Script.WEB3);
  }

  @Test
  void anAaveOracleReadsFeedsOnTheOtherRollup() throws Exception {
    runOf(Script.ORACLE).assertSucceeds();
  }

  private void assertMovesTwoGold(Script script) throws Exception {
    runOf(script).assertSucceeds();
    var user = script.user().address();
    var b = new NodeClient(network.console().rpcUrl(B));
    var wrapper = b.read(BRIDGE, BridgeContract.wrapperOf(A, requireNonNull(gold.get(script))));
    Await.within(LIMIT).alias("B has the wrapper").until(() -> !b.codeAt(wrapper).isEmpty());
    Await.within(LIMIT)
        .untilAsserted(() ->
            assertThat(b.read(wrapper, TokenContract.balanceOf(user)))
                .isEqualTo(BigInteger.TEN.pow(18).multiply(BigInteger.TWO)));
    assertThat(b.balance(user)).isEqualTo(Wei.ZERO);
  }

  private Run runOf(Script script) {
    return requireNonNull(runs.get(script));
  }

  private ProcessBuilder shell(String command, DevKey user) {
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
    return shell.directory(Path.of("src/test/wallets").toFile());
  }

  private static Run start(String name, ProcessBuilder shell) throws IOException {
    var log = Files.createDirectories(LOGS).resolve(name + ".log");
    return new Run(shell.redirectErrorStream(true).redirectOutput(log.toFile()).start(), log);
  }
}
