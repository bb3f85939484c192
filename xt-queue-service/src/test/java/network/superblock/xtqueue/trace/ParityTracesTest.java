package network.superblock.xtqueue.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ParityTracesTest {

  @Test
  void eachCallIsNestedInItsCaller() {
    var traces =
        """
        [{"type": "call", "traceAddress": [], "result": {"gasUsed": "0x9", "output": "0x01"},
          "action": {"callType": "call", "from": "0xa", "to": "0xb", "input": "0x12", "value": "0x5"}},
         {"type": "create", "traceAddress": [0], "result": {"address": "0xc", "code": "0xfe", "gasUsed": "0x2"},
          "action": {"creationMethod": "create2", "from": "0xb", "init": "0x60"}},
         {"type": "suicide", "traceAddress": [0, 0], "result": null,
          "action": {"address": "0xc", "refundAddress": "0xa", "balance": "0x1"}},
         {"type": "call", "traceAddress": [1], "error": "Reverted", "result": {"output": "0x2a"},
          "action": {"callType": "delegatecall", "from": "0xb", "to": "0xd"}}]
        """;

    assertThat(ParityTraces.nested(json(traces)))
        .isEqualTo(
            json(
                """
                {"type": "CALL", "from": "0xa", "to": "0xb", "input": "0x12", "value": "0x5", "output": "0x01",
                 "gasUsed": "0x9", "calls": [
                  {"type": "CREATE2", "from": "0xb", "to": "0xc", "input": "0x60", "output": "0xfe", "gasUsed": "0x2",
                   "calls": [{"type": "SELFDESTRUCT", "from": "0xc", "to": "0xa", "value": "0x1"}]},
                  {"type": "DELEGATECALL", "from": "0xb", "to": "0xd", "output": "0x2a", "error": "Reverted"}]}
                """));
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "[]", "[{\"traceAddress\": [0]}]", "[{}, {}]"})
  void aListWithoutExactlyOneRootIsRefused(String traces) {
    assertThatThrownBy(() -> ParityTraces.nested(json(traces)))
        .isInstanceOf(MalformedResponseException.class);
  }

  private static JsonNode json(String text) {
    return JsonMapper.shared().readTree(text);
  }
}
