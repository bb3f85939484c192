package network.superblock.service.jsonrpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RequestMemoryTest {

  private static final long LARGE = 30 << 20;

  private final RequestMemory memory = new RequestMemory();

  @Test
  void largeRequestsFillACallersShareAndThenAllButSmallOnesStillFit() {
    var first = memory.lease("a");
    assertThat(first.grow(LARGE)).isTrue();
    assertThat(memory.lease("a").grow(LARGE)).isFalse();
    assertThat(memory.lease("b").grow(LARGE)).isTrue();
    assertThat(memory.lease("c").grow(LARGE)).isTrue();
    assertThat(memory.lease("d").grow(LARGE)).isFalse();
    assertThat(memory.lease("a").grow(60_000)).isTrue();

    first.end();

    assertThat(first.grow(LARGE)).isFalse();
    assertThat(memory.lease("d").grow(LARGE)).isTrue();
  }
}
