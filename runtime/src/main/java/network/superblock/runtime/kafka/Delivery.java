package network.superblock.runtime.kafka;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.superblock.runtime.inbox.InboxStoppedException;
import network.superblock.runtime.lifecycle.BackOff;
import network.superblock.runtime.lifecycle.Outage;
import network.superblock.runtime.lifecycle.OutageLog;
import network.superblock.runtime.lifecycle.Reason;
import network.superblock.runtime.lifecycle.ServiceStop;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens records, hands them to a receiver until they are taken, and ends in good order. */
final class Delivery {

  private static final Logger log = LoggerFactory.getLogger(Delivery.class);

  private final String name;
  private final Receiver receiver;
  private final ServiceStop serviceStop;
  private final OutageLog outage;
  private boolean closed;
  private boolean hasInterrupted;
  private @Nullable Thread receiving;

  Delivery(String name, Receiver receiver, ServiceStop serviceStop) {
    this.name = name;
    this.outage = new OutageLog(log, name + " goes on");
    this.receiver = receiver;
    this.serviceStop = serviceStop;
  }

  /**
   * Whether the records were taken; false when the delivery is over.
   *
   * @param opening what is to be taken; called again as long as an outage keeps it from answering
   */
  boolean deliver(Callable<List<Received>> opening) {
    return call(opening)
        .filter(records -> records.isEmpty() || done(() -> receiver.receive(records)))
        .isPresent();
  }

  boolean caughtUp() {
    return done(receiver::caughtUp);
  }

  /** No further call begins. */
  synchronized void close() {
    closed = true;
  }

  /** Interrupts a call that does not end by itself. */
  synchronized void interrupt() {
    if (receiving == null) return;
    hasInterrupted = true;
    receiving.interrupt();
  }

  /** Logs why the reader waits, once for each outage. */
  void waits(String reason) {
    outage.failed(name + " will try again: " + reason);
  }

  /** The reader cannot go on. */
  void fail(Throwable failure) {
    if (!isClosed()) serviceStop.because("The reader " + name + " failed", failure);
    close();
  }

  private boolean done(Task task) {
    return call(
            () -> {
              task.run();
              return true;
            })
        .isPresent();
  }

  /** Empty when the delivery is over. */
  private <T> Optional<T> call(Callable<T> call) {
    if (!enter()) return Optional.empty();
    try {
      return Optional.of(repeat(call));
    } catch (InboxStoppedException _) {
      // Whoever stopped the inbox has said why.
      close();
      return Optional.empty();
    } catch (InterruptedException _) {
      // The reader, or the thread that is opening it, is being stopped.
      close();
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (Exception | Error e) {
      fail(e);
      return Optional.empty();
    } finally {
      leave();
    }
  }

  private <T> T repeat(Callable<T> call) throws Exception {
    for (var failures = 1; ; failures++) {
      try {
        var result = call.call();
        outage.worked();
        return result;
      } catch (Exception e) {
        if (!Outage.is(e) || isClosed()) throw e;
        waits(Reason.of(e));
      }
      Thread.sleep(BackOff.DEFAULT.after(failures));
    }
  }

  private synchronized boolean enter() {
    if (closed) return false;
    receiving = Thread.currentThread();
    return true;
  }

  private synchronized void leave() {
    receiving = null;
    // Our own interrupt must not reach Kafka's client. Any other one tells the caller to stop.
    if (hasInterrupted) {
      var _ = Thread.interrupted();
    }
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private interface Task {
    void run() throws Exception;
  }
}
