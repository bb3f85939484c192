package network.superblock.relayer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dseed} selects the first seed, and {@code -Dseeds} how many follow it. */
@Tag("nightly")
class RelayerSeedsIT {

  @Test
  void manySeeds() {
    long first = Long.getLong("seed", 0);
    var failures =
        LongStream.range(first, first + Long.getLong("seeds", 2_000))
            .boxed()
            .flatMap(seed ->
                Stream.ofNullable(Assertions.catchThrowable(() -> RelayerSimulation.run(seed))))
            .map(Throwable::getMessage)
            .limit(5);

    assertThat(failures).isEmpty();
  }
}
