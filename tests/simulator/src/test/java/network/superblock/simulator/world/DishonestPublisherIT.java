package network.superblock.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerSignatures;
import network.superblock.simulator.Parts;
import network.superblock.simulator.Plan;
import network.superblock.simulator.world.DishonestPublisher.Lie;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * With all of the publisher's keys, no honest rollup loses a block that it has sent, or executes a
 * leg that a partner did not vote for. Its blocks stay on time.
 */
@Tag("acceptance")
class DishonestPublisherIT {

  private static final int SEEDS = Integer.getInteger("seeds", 160);

  @Test
  void noLieCostsABlockOrRunsALeg() {
    var told = EnumSet.noneOf(Lie.class);
    var alarms = new HashSet<Class<?>>();
    for (var seed = 1; seed <= SEEDS; seed++) {
      // One lie alone leaves the network alive for longer, and so finds more occasions.
      var lies =
          seed % 3 == 0
              ? EnumSet.allOf(Lie.class)
              : EnumSet.of(List.of(Lie.values()).get(seed / 3 % Lie.values().length));
      var publisher = play(seed, Parts.SOUND, lies);
      told.addAll(publisher.told());
      publisher.alarms().forEach(alarm -> alarms.add(alarm.getClass()));
    }
    assertThat(told).containsExactly(Lie.values());
    assertThat(alarms)
        .contains(SequencerAlert.CommitRefused.class, SequencerAlert.HeadRefused.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"COMMIT", "OPENING", "REWIND"})
  void theLiesWorkIfSignaturesAreNotChecked(Lie lie) {
    var credulous =
        Parts.SOUND.withSignatures(_ ->
            new SequencerSignatures() {
              @Override
              public boolean isVoteOf(ChainId chain, Hash32 statement, Bytes signature) {
                return true;
              }

              @Override
              public boolean isLeaders(Hash32 statement, Bytes signature) {
                return true;
              }

              @Override
              public boolean isHeadOf(ChainId chain, BlockRef block, HeadSignature head) {
                return true;
              }
            });

    // A history ends at its first violation, and a lie that works breaks other invariants too.
    var invariant = "no rollup executes a leg that a partner did not vote for";
    var violation =
        LongStream.rangeClosed(1, 1_000)
            .mapToObj(seed -> catchThrowable(() -> play(seed, credulous, Set.of(lie))))
            .filter(failure -> failure != null && failure.toString().contains(invariant))
            .findFirst();

    assertThat(violation).as(invariant).isPresent();
  }

  /** The publisher splits an xT, and then commits whatever all have voted for. */
  @Test
  void oneSplitEndsAPairsTrade() {
    var lies = Set.of(Lie.SPLIT, Lie.COMMIT);
    var reasons =
        LongStream.rangeClosed(1, 30)
            .mapToObj(seed -> play(seed, Parts.SOUND, lies))
            .flatMap(publisher -> publisher.alarms().stream())
            .map(SequencerAlert::text);

    assertThat(reasons).anyMatch(text -> text.contains("different mailbox roots"));
  }

  private static DishonestPublisher play(long seed, Parts parts, Set<Lie> lies) {
    var busy = Plan.of(seed);
    var plan =
        new Plan(
            seed,
            busy.rollups(),
            /* opRollups= */ seed % 4 == 0 ? 1 : 0,
            /* faultySlots= */ 5,
            /* calmSlots= */ 1,
            2 * busy.xts(),
            busy.locals(),
            /* accidents= */ 0,
            /* liars= */ 0,
            /* hasRollBacks= */ false,
            /* isOneAbsent= */ false,
            busy.weather());
    var world = new World(plan, parts);
    var publisher = world.corruptPublisher(lies);
    if (Long.valueOf(seed).equals(Long.getLong("seed"))) {
      world.narrate(System.out::println);
    }
    try {
      world.run();
    } catch (RuntimeException broken) {
      throw new AssertionError("seed %d with %s: %s".formatted(seed, lies, broken), broken);
    }
    return publisher;
  }
}
