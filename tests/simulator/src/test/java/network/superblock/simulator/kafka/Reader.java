package network.superblock.simulator.kafka;

import network.superblock.simulator.clock.RunningProcess;

/**
 * A process's offset in a partition. It gets each record once, in order, some time after it came.
 */
public final class Reader<T> {

  private final Kafka kafka;
  private final Partition<T> partition;
  private final RunningProcess process;
  private final Receiver<T> receiver;
  private long position;
  private boolean isPolling;
  private boolean isStopped;

  Reader(
      Kafka kafka,
      Partition<T> partition,
      RunningProcess process,
      long from,
      Receiver<T> receiver) {
    this.kafka = kafka;
    this.partition = partition;
    this.process = process;
    this.position = from;
    this.receiver = receiver;
  }

  /** Delivers nothing more. */
  public void stop() {
    isStopped = true;
  }

  boolean hasEnded() {
    return isStopped || process.hasEnded();
  }

  void wake() {
    if (isPolling || hasEnded() || position >= partition.end()) {
      return;
    }
    isPolling = true;
    process.after(kafka.delay(), this::poll);
  }

  private void poll() {
    if (isStopped) {
      return;
    }
    if (!kafka.isReachedBy(process)) {
      process.after(Kafka.RETRY, this::poll);
      return;
    }
    isPolling = false;
    for (var end = partition.end(); position < end && !hasEnded(); ) {
      var offset = position++;
      receiver.receive(offset, partition.at(offset));
    }
    wake();
  }
}
