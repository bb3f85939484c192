package network.superblock.simulator.kafka;

import java.time.Instant;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Consumer;
import network.superblock.simulator.clock.RunningProcess;

/** One partition of a topic: an order that every reader sees alike, each in its own time. */
public final class Partition<T> {

  /** A record and the time at which it was appended. */
  private record Entry<T>(T value, Instant at) {}

  private final Kafka kafka;
  private final String name;
  private final List<Entry<T>> entries = new ArrayList<>();
  private final List<Reader<T>> readers = new ArrayList<>();
  private final List<Consumer<T>> watchers = new ArrayList<>();
  private final IdentityHashMap<RunningProcess, Producer<T>> producers = new IdentityHashMap<>();

  Partition(Kafka kafka, String name) {
    this.kafka = kafka;
    this.name = name;
  }

  /** As {@code topic-partition}. */
  public String name() {
    return name;
  }

  /**
   * Sends a record. Those of one process arrive in their order; it tries until they are there, or
   * it ends.
   */
  public void send(RunningProcess from, T value) {
    producers.computeIfAbsent(from, _ -> new Producer<>(kafka, this, from)).send(value);
  }

  /** Sends records in their order. At times the last ones are lost, and the sender learns of it. */
  public void send(RunningProcess from, List<T> batch, Runnable failed) {
    var landing = kafka.landing(batch.size());
    batch.subList(0, landing.records()).forEach(value -> send(from, value));
    if (!landing.isKnown()) {
      from.after(Kafka.DELIVERY_TIMEOUT, failed);
    }
  }

  /**
   * Sends records as one batch and says whether all are known to be there. After a no they may be
   * there in part; nothing more of them will come.
   */
  public void append(RunningProcess from, List<T> batch, Consumer<Boolean> acknowledged) {
    kafka.clock().after(kafka.delay(), () -> land(from, batch, acknowledged, 0));
  }

  private void land(
      RunningProcess from, List<T> batch, Consumer<Boolean> acknowledged, int waited) {
    if (!kafka.isReachedBy(from)) {
      if (from.hasEnded()) {
        return;
      }
      if (waited >= Kafka.DELIVERY_TIMEOUT) {
        from.run(() -> acknowledged.accept(false));
      } else {
        kafka
            .clock()
            .after(Kafka.RETRY, () -> land(from, batch, acknowledged, waited + Kafka.RETRY));
      }
      return;
    }
    var landing = kafka.landing(batch.size());
    batch.subList(0, landing.records()).forEach(this::append);
    from.after(
        landing.isKnown() ? kafka.delay() : Kafka.DELIVERY_TIMEOUT,
        () -> acknowledged.accept(landing.isKnown()));
  }

  /** Puts a record at the end, now. */
  void append(T value) {
    entries.add(new Entry<>(value, kafka.clock().now()));
    for (var watcher : watchers) {
      watcher.accept(value);
    }
    for (var reader : readers) {
      reader.wake();
    }
  }

  /** Shows every record to {@code watcher} the moment it is appended. */
  public void watch(Consumer<T> watcher) {
    watchers.add(watcher);
  }

  /** The next record's offset. */
  public long end() {
    return entries.size();
  }

  public T at(long offset) {
    return entries.get((int) offset).value();
  }

  /** When the record at {@code offset} was appended. */
  public Instant timeOf(long offset) {
    return entries.get((int) offset).at();
  }

  /** The offset of the first record that was appended at {@code instant} or later. */
  public long offsetAt(Instant instant) {
    var offset = entries.size();
    while (offset > 0 && !entries.get(offset - 1).at().isBefore(instant)) {
      offset--;
    }
    return offset;
  }

  /** Reads from {@code offset} on until the reader is stopped or the process ends. */
  public Reader<T> read(RunningProcess process, long offset, Receiver<T> receiver) {
    readers.removeIf(Reader::hasEnded);
    var reader = new Reader<>(kafka, this, process, offset, receiver);
    readers.add(reader);
    reader.wake();
    return reader;
  }
}
