package network.superblock.xtqueue;

import java.util.concurrent.ExecutionException;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicReader;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.Outage;
import network.superblock.service.lifecycle.ServiceTask;
import network.superblock.xtqueue.admission.XtValidation;
import network.superblock.xtqueue.admission.XtValidator;
import network.superblock.xtqueue.postgres.QueueStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Recovers xTs lost in a Postgres restore from their start records in the slot topic. They are
 * inserted as queued, and the leader then replays their history. Each replica does this before
 * serving its API, because an app that gets "not found" for its xT would pay again.
 */
@Component
public final class XtRebuilder implements ServiceTask {

  private static final Logger log = LoggerFactory.getLogger(XtRebuilder.class);

  private final QueueStore store;
  private final TopicClients topics;
  private final XtValidator validator;
  private volatile boolean isDone;
  private boolean hasCheckedLineage;

  XtRebuilder(QueueStore store, TopicClients topics, XtValidator validator) {
    this.store = store;
    this.topics = topics;
    this.validator = validator;
  }

  /** Returns whether the startup recovery of xTs lost in a Postgres restore has finished. */
  public boolean isDone() {
    return isDone;
  }

  @Override
  public void start() throws InterruptedException, ExecutionException {
    try (var reader = BackOff.DEFAULT.retry("looking for lost xTs", Outage::is, this::open)) {
      reader.caughtUp().toCompletableFuture().get();
    }
    var _ =
        BackOff.DEFAULT.retry(
            "looking for a restore",
            Outage::is,
            () -> {
              checkLineage();
              return true;
            });
    isDone = true;
  }

  /**
   * Notes a restore of Postgres. Call it once the lost xTs are recovered. The services are stopped
   * for a restore, so a change that this process lives through is a failover.
   */
  synchronized void checkLineage() {
    store.checkLineage(/* mayBeRestored= */ !hasCheckedLineage);
    hasCheckedLineage = true;
  }

  @Override
  public void stop() {}

  /**
   * Reads the Kafka slot topic from the stored offset, to recover xTs that Postgres has lost. Close
   * the reader once it has caught up.
   */
  TopicReader open() {
    return topics.readSlots(
        "lost-xts", store.position().slot(), entries -> entries.forEach(this::rebuild));
  }

  private void rebuild(SlotEntry entry) {
    if (!(entry.record() instanceof SlotRecord.StartSc start)) {
      return;
    }
    var stored = store.stored(start.bundle().ids());
    for (var xt : start.bundle().xts()) {
      if (!stored.contains(xt.id())
          && validator.checkBinding(xt, entry.timestamp()) instanceof XtValidation.Passed passed) {
        store.readmit(passed);
        log.info("xT {} of {} is rebuilt from the log", passed.id(), entry.timestamp());
      }
    }
  }
}
