package network.superblock.service.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ThreadsTest {

  @Test
  void stopsAThreadThatLosesTheFirstInterrupt() {
    var thread =
        Thread.ofVirtual()
            .start(() -> {
              awaitInterrupt();
              awaitInterrupt();
            });
    Threads.stop(thread);
    assertThat(thread.isAlive()).isFalse();
  }

  private static void awaitInterrupt() {
    while (!Thread.interrupted()) {
      LockSupport.park();
    }
  }
}
