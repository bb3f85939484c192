package network.superblock.simulator.kafka;

import java.util.ArrayList;
import java.util.List;
import network.superblock.simulator.clock.RunningProcess;

/** A process's way into a partition. What travels when the process ends may still arrive. */
final class Producer<T> {

  private final Kafka kafka;
  private final Partition<T> partition;
  private final RunningProcess process;
  private final List<T> unsent = new ArrayList<>();

  Producer(Kafka kafka, Partition<T> partition, RunningProcess process) {
    this.kafka = kafka;
    this.partition = partition;
    this.process = process;
  }

  void send(T value) {
    if (unsent.isEmpty()) {
      kafka.clock().after(kafka.delay(), this::arrive);
    }
    unsent.add(value);
  }

  private void arrive() {
    if (!kafka.isReachedBy(process)) {
      if (!process.hasEnded()) {
        kafka.clock().after(Kafka.RETRY, this::arrive);
      }
      return;
    }
    var batch = List.copyOf(unsent);
    unsent.clear();
    batch.forEach(partition::append);
    if (kafka.repeats()) {
      batch.forEach(partition::append);
    }
  }
}
