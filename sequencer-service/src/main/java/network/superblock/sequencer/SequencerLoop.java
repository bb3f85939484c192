package network.superblock.sequencer;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BiConsumer;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.sequencer.BlockClock;
import network.superblock.protocol.sequencer.ClientOrder;
import network.superblock.protocol.sequencer.Sequencer;
import network.superblock.protocol.sequencer.SequencerAlert;
import network.superblock.protocol.sequencer.SequencerEffect;
import network.superblock.protocol.sequencer.SequencerInput;
import network.superblock.sequencer.kafka.SequencerWriter;
import network.superblock.sequencer.status.SequencerMonitor;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.inbox.Inbox;
import network.superblock.service.lifecycle.ServiceStop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds the sequencer one input at a time and carries out its effects. It never waits for Kafka or
 * for the execution client. Confined to the inbox's thread.
 */
final class SequencerLoop {

  private static final Logger log = LoggerFactory.getLogger(SequencerLoop.class);

  private final Sequencer sequencer;
  private final BlockClock blockClock;
  private final Inbox<SequencerInput> inbox;
  private final BiConsumer<Long, ClientOrder> client;
  private final SequencerWriter outbox;
  private final InstantSource clock;
  private final SequencerMonitor monitor;
  private final ServiceStop serviceStop;
  private Instant nextTick = Instant.MAX;

  SequencerLoop(
      Sequencer sequencer,
      BlockClock blockClock,
      Inbox<SequencerInput> inbox,
      BiConsumer<Long, ClientOrder> client,
      SequencerWriter outbox,
      InstantSource clock,
      SequencerMonitor monitor,
      ServiceStop serviceStop) {
    this.sequencer = sequencer;
    this.blockClock = blockClock;
    this.inbox = inbox;
    this.client = client;
    this.outbox = outbox;
    this.clock = clock;
    this.monitor = monitor;
    this.serviceStop = serviceStop;
  }

  void accept(List<SequencerInput> batch) {
    for (var input : batch) {
      if (input instanceof SequencerInput.Ticked) {
        nextTick = Instant.MAX;
      }
      if (input instanceof SequencerInput.SlotRecordRead(var record)) {
        Failpoints.reach("sequencer.read", List.of(record));
      }
      var now = clock.instant();
      sequencer.on(input, now).forEach(effect -> carryOut(effect, now));
      outbox.flush();
    }
    var now = clock.instant();
    monitor.stands(sequencer.status(now));
    sequencer
        .wakeAt()
        .filter(nextTick::isAfter)
        .ifPresent(at -> {
          nextTick = at;
          inbox.at(at, new SequencerInput.Ticked());
        });
  }

  void plan(BlockRef head, Instant timestamp, Instant now) {
    var attributes = blockClock.after(head, timestamp, now);
    inbox.at(now, new SequencerInput.NextBlockPlanned(attributes));
    inbox.at(attributes.timestamp(), new SequencerInput.BlockDue(attributes));
  }

  private static boolean isForCommittedXts(ClientOrder order) {
    return (order instanceof ClientOrder.Build(_, var top, ClientOrder.Pool.Mempool _)
            && !top.isEmpty())
        || (order instanceof ClientOrder.Adopt(var block) && !block.includedXts().isEmpty());
  }

  private void carryOut(SequencerEffect effect, Instant now) {
    switch (effect) {
      case SequencerEffect.GiveOrder(var number, var order) -> {
        client.accept(number, order);
        if (isForCommittedXts(order)) {
          Failpoints.reach("sequencer.xt-block-ordered");
        }
      }
      case SequencerEffect.Send(var term, var message) -> {
        Failpoints.reach("sequencer.sending", List.of(message));
        if (message instanceof L2Block block && !block.includedXts().isEmpty()) {
          Failpoints.reach("sequencer.xt-block-adopted");
        }
        outbox.send(term, message);
        monitor.sent(message, now);
      }
      case SequencerEffect.Claim(var topic, var claim) -> outbox.claim(topic, claim);
      case SequencerEffect.HeadMoved(var head, var timestamp) -> {
        monitor.headMoved(timestamp, now);
        plan(head, timestamp, now);
      }
      case SequencerEffect.AnswerPayload _ ->
          throw new IllegalStateException("nobody has asked for a payload");
      case SequencerEffect.Report(var alarm) -> {
        log.error("alarm: {}", alarm.text());
        monitor.alarmed(alarm, now);
        // A restarted process takes over again, so the rollup goes on if the other one has ended.
        if (alarm instanceof SequencerAlert.Replaced) {
          serviceStop.because(
              "The rollup has another sequencer", new IllegalStateException(alarm.text()));
        }
      }
    }
  }
}
