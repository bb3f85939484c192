package network.superblock.client;

import java.time.Duration;

/** The monotonic time by which {@link Retries} pauses and gives up. */
interface RetryClock {

  /** The machine's clock. */
  RetryClock SYSTEM =
      new RetryClock() {
        @Override
        public long nanoTime() {
          return System.nanoTime();
        }

        @Override
        public void sleep(Duration pause) throws InterruptedException {
          Thread.sleep(pause);
        }
      };

  long nanoTime();

  void sleep(Duration pause) throws InterruptedException;
}
