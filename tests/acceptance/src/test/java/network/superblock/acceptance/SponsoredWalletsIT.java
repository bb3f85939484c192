package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Crosses with stock tools. Their scripts mostly wait for blocks, so they run at once. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
class SponsoredWalletsIT {

  private static final String CAST = "bash sponsored/with-cast.sh";
  private static final String VIEM = "node sponsored/with-viem.js";
  private static final String ETHERS = "node sponsored/with-ethers.js";
  private static final String WEB3 = "python3 sponsored/with_web3.py";
  private static final String ORACLE = "node sponsored/oracle.js";

  private final TestDevnet network;
  private final Map<String, WalletScript> scripts = new HashMap<>();

  SponsoredWalletsIT(TestDevnet network) {
    this.network = network;
  }

  @BeforeAll
  void startTheScripts() throws Exception {
    scripts.putAll(
        WalletScript.startAll(
            network, network.newUser(), List.of(CAST, VIEM, ETHERS, WEB3, ORACLE)));
  }

  @AfterAll
  void stopTheScripts() {
    scripts.values().forEach(WalletScript::stop);
  }

  @ParameterizedTest
  @ValueSource(strings = {CAST, VIEM, ETHERS})
  void aToolCrosses(String command) throws Exception {
    scriptOf(command).assertMovesTwoGold(network);
  }

  @Test
  void web3PyCrosses() throws Exception {
    var printed = scriptOf(WEB3).printed();
    assumeFalse(
        printed.contains("No module named 'web3'") || printed.contains("command not found"),
        "web3.py is missing: pip install -r src/test/wallets/requirements.txt");
    scriptOf(WEB3).assertMovesTwoGold(network);
  }

  @Test
  void anAaveOracleReadsFeedsOnTheOtherRollup() throws Exception {
    scriptOf(ORACLE).assertSucceeds();
  }

  private WalletScript scriptOf(String command) {
    return requireNonNull(scripts.get(command));
  }
}
