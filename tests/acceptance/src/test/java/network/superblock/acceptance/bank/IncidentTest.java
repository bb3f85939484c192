package network.superblock.acceptance.bank;

import static network.superblock.acceptance.TestDevnet.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bank test must not excuse more than the protocol does. */
class IncidentTest {
  @ParameterizedTest
  @CsvSource({
    "VOTE KILL kafka, -1, 9, true",
    "VOTE STOP slot-service 3, -1, 0, true",
    "VOTE STOP slot-service 2, -1, 0, false",
    "VOTE KILL kafka, -3, -2, false",
    "VOTE KILL kafka, 1, 9, false",
    "VOTE KILL client-A + STOP sequencer-A 15, -1, 0, false",
    "VOTE KILL kafka + KILL sequencer-A, -1, 0, false",
    "VOTE KILL kafka + TERM sequencer-A, -1, 0, false",
    "VOTE KILL kafka + KILL sequencer-B, -1, 0, true",
    "VOTE STOP kafka 9 + STOP sequencer-A 7, -1, 0, false",
    "VOTE STOP kafka 9 + STOP sequencer-A 6, -1, 0, true",
  })
  void excusesOnlyAnOpenVoteOfARunningSequencer(
      String fault, int started, int committed, boolean excused) {
    var now = Instant.EPOCH;
    var incident = new Incident(BankFault.parse(fault), now, now);

    assertThat(incident.excuses(A, now.plusSeconds(started), now.plusSeconds(committed)))
        .isEqualTo(excused);
  }
}
