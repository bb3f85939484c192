package network.superblock.protocol.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.superblock.ethereum.Address;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The room in the queue; see docs/protocol.md, "Admission". */
class QueueRulesTest {

  @ParameterizedTest
  @CsvSource({
    "NEW, false, 9999, 0, ''",
    "NEW, false, 10000, 0, QUEUE_FULL",
    "NEW, true, 49999, 0, ''",
    "NEW, true, 50000, 0, QUEUE_FULL",
    "GOOD, false, 74999, 0, ''",
    "GOOD, true, 75000, 0, QUEUE_FULL",
    "ESTABLISHED, true, 99999, 999, ''",
    "ESTABLISHED, true, 100000, 0, QUEUE_FULL",
    "NEW, true, 9999, 999, ''",
    "GOOD, true, 10000, 4, SIGNER_LIMIT",
    "THROTTLED, true, 3, 3, ''",
    "THROTTLED, true, 4, 4, SIGNER_LIMIT"
  })
  void theLessAnXtHasProvenTheSoonerTheQueueIsFullForIt(
      Standing standing, boolean isVerified, int waiting, int ofSigner, String refusal) {
    var signers = Map.of(Address.fromHex("11".repeat(20)), ofSigner);

    var objection = QueueRules.DEFAULT.objectionTo(standing, isVerified, waiting, signers);

    assertThat(objection.map(it -> it.reason().name()).orElse("")).isEqualTo(refusal);
  }
}
