package network.superblock.service.postgres;

import static java.util.Objects.requireNonNull;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import network.superblock.service.inbox.Inbox;
import network.superblock.service.inbox.InboxOptions;
import network.superblock.service.inbox.Inboxes;
import org.jspecify.annotations.Nullable;

/**
 * The main loop of a service's leading replica, for one leadership term. Spring creates a new
 * instance for each term, and its constructor must fence off the previous leader's database writes.
 * The loop never retries: an outage ends it, and {@link LeaderElection} starts a new one from the
 * stored state.
 *
 * @param <E> the inputs of its inbox
 */
public abstract class LeaderLoop<E> {

  private final InboxOptions options;
  private final List<Runnable> closers = new ArrayList<>();
  private volatile @Nullable Inbox<E> inbox;
  private volatile boolean closed;

  protected LeaderLoop(InboxOptions options) {
    this.options = options;
  }

  /** Starts the Kafka readers that feed this loop. Records may arrive before this returns. */
  protected abstract void open();

  /** Handles a batch of inputs on the inbox's thread. */
  protected abstract void step(List<E> inputs) throws InterruptedException;

  /** Completes when the leader has processed the backlog that existed at its start. */
  protected CompletionStage<Void> caughtUp() {
    return CompletableFuture.completedStage(null);
  }

  /** Called when any replica of this service has stored an event in Postgres. Must not block. */
  protected void storeChanged() {}

  /** Handles a Postgres notification that has a payload. Must not block. */
  protected void notified(String payload) {}

  protected final Inbox<E> inbox() {
    return requireNonNull(inbox);
  }

  /** Runs {@code closer} when the leadership ends, or at once if it has ended. */
  protected final synchronized void onClose(Runnable closer) {
    if (closed) {
      closer.run();
    } else {
      closers.add(closer);
    }
  }

  final void start(InstantSource clock, Inboxes inboxes) {
    var measured = inboxes.measured(options, this::step);
    // Discard queued inputs once the leadership has ended: the next leader reads them again.
    inbox =
        Inbox.start(
            options,
            clock,
            inputs -> {
              if (!closed) {
                measured.accept(inputs);
              }
            });
  }

  final void close() {
    synchronized (this) {
      closed = true;
    }
    inbox().close();
    closers.forEach(Runnable::run);
  }
}
