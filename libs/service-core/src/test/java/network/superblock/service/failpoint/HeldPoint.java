package network.superblock.service.failpoint;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Blocks threads at a failpoint, so that a test in the same JVM can see what is durable there. */
public final class HeldPoint implements AutoCloseable {

  private static final Map<String, HeldPoint> HELD = new ConcurrentHashMap<>();

  static {
    Failpoints.observer = HeldPoint::pass;
  }

  private final String point;
  private final CountDownLatch reached = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);

  private HeldPoint(String point) {
    this.point = point;
  }

  /**
   * Blocks every thread that reaches the point from now on.
   *
   * @throws IllegalStateException if it is held already
   */
  public static HeldPoint at(String point) {
    var held = new HeldPoint(point);
    if (HELD.putIfAbsent(point, held) != null) {
      throw new IllegalStateException("held already: " + point);
    }
    return held;
  }

  /** Returns whether a thread reaches the point within {@code limit}. */
  public boolean isReachedWithin(Duration limit) throws InterruptedException {
    return reached.await(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Releases all blocked threads. */
  public void release() {
    HELD.remove(point, this);
    released.countDown();
  }

  @Override
  public void close() {
    release();
  }

  private static void pass(String point) {
    var held = HELD.get(point);
    if (held == null) {
      return;
    }
    held.reached.countDown();
    try {
      held.released.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
