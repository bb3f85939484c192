package network.superblock.simulator.clock;

import java.time.Instant;
import java.util.PriorityQueue;

/**
 * The only thread, and the time that passes in it: what is due runs in the order of its time, then
 * in the order in which it was arranged. All times are milliseconds since the start. Each role has
 * a clock of its own, which may be wrong.
 */
public final class VirtualClock {

  private record Task(long due, long order, Runnable action) implements Comparable<Task> {
    @Override
    public int compareTo(Task other) {
      return due == other.due ? Long.compare(order, other.order) : Long.compare(due, other.due);
    }
  }

  /** What really happens, whatever any clock shows. */
  private static final class Course {
    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private long now;
    private long order;
  }

  private final Instant start;
  private final Course course;
  private long ahead;

  public VirtualClock(Instant start) {
    this(start, new Course());
  }

  private VirtualClock(Instant start, Course course) {
    this.start = start;
    this.course = course;
  }

  /** A clock beside this one, which is right until it is set wrong. */
  public VirtualClock another() {
    return new VirtualClock(start, course);
  }

  /** Has this clock show so many milliseconds more than have passed, or less. */
  public void goAheadBy(long millis) {
    ahead = millis;
  }

  public Instant now() {
    return start.plusMillis(course.now + ahead);
  }

  public long millis() {
    return course.now;
  }

  /** Runs {@code action} in {@code millis}. */
  public void after(long millis, Runnable action) {
    course.tasks.add(new Task(course.now + Math.max(0, millis), course.order++, action));
  }

  /** Runs {@code action} when this clock shows {@code instant}, at once if that has passed. */
  public void at(Instant instant, Runnable action) {
    after(instant.toEpochMilli() - now().toEpochMilli(), action);
  }

  /** Runs what is due next, unless it is due after {@code end}. */
  public boolean runNext(Instant end) {
    var next = course.tasks.peek();
    if (next == null || next.due() > end.toEpochMilli() - start.toEpochMilli()) {
      return false;
    }
    course.tasks.poll();
    course.now = next.due();
    next.action().run();
    return true;
  }
}
