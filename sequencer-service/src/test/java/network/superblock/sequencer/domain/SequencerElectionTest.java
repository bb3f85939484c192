package network.superblock.sequencer.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.Term;
import network.superblock.protocol.binding.LegBinding;
import network.superblock.sequencer.domain.api.SequencerRules;
import org.junit.jupiter.api.Test;

class SequencerElectionTest {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final SlotSchedule SCHEDULE =
      new SlotSchedule(NOW, Duration.ofSeconds(12), Duration.ofSeconds(8), Duration.ofSeconds(3));

  /** The topics are read from the last StartSlot on, and the last claim may stand before it. */
  @Test
  void claimsATermAboveOneThatItDidNotRead() {
    assertThat(claimAt(NOW.plusMillis(1))).isGreaterThan(claimAt(NOW));
  }

  private static Term claimAt(Instant now) {
    var election =
        new SequencerElection(
            new SequencerRules(
                new ChainId(1),
                "process",
                SCHEDULE,
                true,
                (_, _) -> new LegBinding.Invalid("no xT runs here"),
                new TestSignatures(),
                Optional.empty()));
    election.claim(now);
    return election.term();
  }
}
