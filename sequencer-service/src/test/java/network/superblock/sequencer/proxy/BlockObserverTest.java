package network.superblock.sequencer.proxy;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.ethereum.Hash32;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The file holds a response of op-geth. Each test changes what a real chain would keep. */
class BlockObserverTest {

  private final JsonNode trial = response();
  private final JsonNode own = response();

  @Test
  void findsNoDifferenceInTheSameBlock() {
    assertThat(BlockObserver.differenceOf(trial, own)).isEmpty();
  }

  @Test
  void namesAFieldOfANewForkThatTheSequencerWouldLose() {
    payloadOf(own).put("blockAccessList", "0xc0");

    assertThat(BlockObserver.differenceOf(trial, own))
        .contains("the sequencer would forward a different blockAccessList");
  }

  @Test
  void comparesTheStateOnlyIfTheBlockHasNoMempoolSection() {
    payloadOf(trial).put("stateRoot", Hash32.ZERO.toString());
    assertThat(BlockObserver.differenceOf(trial, own))
        .contains("its trial has a different stateRoot");

    payloadOf(trial).putArray("transactions");
    assertThat(BlockObserver.differenceOf(trial, own)).isEmpty();

    payloadOf(trial).put("baseFeePerGas", "0x1");
    assertThat(BlockObserver.differenceOf(trial, own))
        .contains("its trial has a different baseFeePerGas");
  }

  private static ObjectNode payloadOf(JsonNode response) {
    return (ObjectNode) response.required("executionPayload");
  }

  private static JsonNode response() {
    return JsonMapper.shared()
        .readTree(requireNonNull(BlockObserverTest.class.getResourceAsStream("get-payload.json")));
  }
}
