package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.Map;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sends a real geth the calls that cost it most. */
@Timeout(240)
@Tag("acceptance")
class PublicCallsOnGethIT {
  private static final String TARGET = "0x" + "aa".repeat(20);
  private static final Map<String, String> CALL = Map.of("to", TARGET);

  @AutoClose private static TestNetwork network;
  private static RunningSequencer sequencer;

  @BeforeAll
  static void start() {
    network = TestNetwork.start().inRealTime(ScriptedPublisher.longSlots());
    var rollup = network.closing(TestRollup.onGeth(71_145));
    sequencer = RunningSequencer.start(network, rollup).awaitReady();
  }

  /** Geth repeats the call until its list stays the same, and each run reads another slot. */
  @Test
  void refusesAnAccessListThatNeverSettles() {
    var response = sequencer.call("eth_createAccessList", CALL, "latest", codeAt(TARGET, "0x5a54"));

    assertThat(response.at("/error/code").asInt()).isEqualTo(-32601);
  }

  /** Each simulated block calls the contract of EIP-4788, with gas that no call pays for. */
  @Test
  void refusesASimulationThatRunsInASystemContract() {
    var loop = codeAt("0x000F3df6D732807Ef1319fB7B8bB8522d0Beac02", "0x5b5f56");
    var blocks = Collections.nCopies(256, Map.of("stateOverrides", loop));

    var response = sequencer.call("eth_simulateV1", Map.of("blockStateCalls", blocks));

    assertThat(response.at("/error/code").asInt()).isEqualTo(-32601);
  }

  @Test
  void refusesAWideSearchOrProof() {
    var search = Map.of("address", Collections.nCopies(1_001, TARGET));
    var widest = Map.of("address", Collections.nCopies(1_000, TARGET));
    var keys = Collections.nCopies(1_025, "0x0");

    assertThat(sequencer.call("eth_getLogs", search).toString()).contains("at most 1000");
    assertThat(sequencer.call("eth_getLogs", widest).path("result").isArray()).isTrue();
    assertThat(sequencer.call("eth_getProof", TARGET, keys, "latest").toString())
        .contains("at most 1024");
  }

  @Test
  void fillsATransactionWithItsEstimate() {
    var payment =
        Map.of("from", TestRollup.ALICE.address().toString(), "to", TARGET, "nonce", "0x9");

    var filled = sequencer.call("eth_fillTransaction", payment).required("result");

    assertThat(filled.at("/tx/gas").asString()).isEqualTo("0x5208");
    assertThat(filled.at("/tx/nonce").asString()).isEqualTo("0x9");
  }

  @Test
  void aCallAndAnEstimateGetNoMoreGasThanTheLimit() {
    var returnsItsGas = codeAt(TARGET, "0x5a5f5260205ff3");
    var greedy = Map.of("to", TARGET, "gas", "0xffffffff");

    var gas = sequencer.call("eth_call", greedy, "latest", returnsItsGas).required("result");
    var estimate = sequencer.call("eth_estimateGas", greedy, "latest", codeAt(TARGET, "0x5b5f56"));

    assertThat(Long.decode(gas.asString())).isBetween(16_700_000L, 1L << 24);
    assertThat(estimate.toString()).contains("exceeds allowance (16777216)");
  }

  @Test
  void returnsTheLogsOfACallOnTheLatestBlock() {
    var emitsTopicSeven = codeAt(TARGET, "0x600760015fa1");

    var logs = sequencer.call("superblock_getCallLogs", CALL, "latest", emitsTopicSeven);

    assertThat(logs.required("result")).hasSize(1);
    assertThat(logs.at("/result/0/address").asString()).isEqualTo(TARGET);
    assertThat(logs.at("/result/0/data").asString()).isEqualTo("0x00");
    assertThat(logs.at("/result/0/topics/0").asString()).isEqualTo("0x%064x".formatted(7));
    assertThat(sequencer.call("superblock_getCallLogs", CALL, "0x0").toString())
        .contains("must be latest");
  }

  private static Map<String, ?> codeAt(String address, String code) {
    return Map.of(address, Map.of("code", code));
  }
}
