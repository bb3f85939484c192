package network.superblock.sequencer.calls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

class WorkLimitsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ["0x400", "latest", [50]] | 0x20
          [1024, "latest", [50]]    | 0x20
          ["10", "latest", [50]]    | 0xa
          ["0xffff", "latest", []]  | 0x400
          """)
  void shortensAFeeHistory(String given, String blocks) {
    var parameters = (ArrayNode) JsonMapper.shared().readTree(given);

    WorkLimits.apply("eth_feeHistory", parameters);

    assertThat(parameters.get(0).asString()).isEqualTo(blocks);
  }
}
