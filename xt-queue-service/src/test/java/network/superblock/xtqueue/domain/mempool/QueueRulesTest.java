package network.superblock.xtqueue.domain.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.superblock.ethereum.Address;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of docs/policy/order.md, "Capacity in the queue". */
class QueueRulesTest {

  @ParameterizedTest
  @CsvSource({
    "false, false, 9999, 0, ''",
    "false, false, 10000, 0, QUEUE_FULL",
    "false, true, 49999, 0, ''",
    "false, true, 50000, 0, QUEUE_FULL",
    "true, false, 99999, 999, ''",
    "true, true, 100000, 0, QUEUE_FULL",
    "true, true, 1000, 1000, SIGNER_LIMIT",
    "false, true, 10000, 999, ''"
  })
  void theLessAnXtHasProvenTheSoonerTheQueueIsFullForIt(
      boolean isCovered, boolean isVerified, int waiting, int ofSigner, String refusal) {
    var signers = Map.of(Address.fromHex("11".repeat(20)), ofSigner);

    var objection = QueueRules.DEFAULT.objectionTo(isCovered, isVerified, waiting, signers);

    assertThat(objection.map(it -> it.reason().name()).orElse("")).isEqualTo(refusal);
  }
}
