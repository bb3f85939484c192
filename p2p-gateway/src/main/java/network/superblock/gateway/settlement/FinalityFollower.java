package network.superblock.gateway.settlement;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.gateway.GatewayNode;
import network.superblock.gateway.postgres.ReaderPosition;
import network.superblock.gateway.settlement.FinalBlocks.FinalityChange;
import network.superblock.messages.Topic;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.preconfirmation.PreconfirmationSdk;
import network.superblock.preconfirmation.api.SdkCommand;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.service.kafka.ReadFrom;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicReader;
import network.superblock.service.lifecycle.Outage;
import network.superblock.service.lifecycle.ServiceTask;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.postgres.TopicPositions;
import network.superblock.service.settings.OnNetwork;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Reads L1 finality from Kafka, and passes it to each chain's preconfirmation node. */
@Component
@Order(2)
@Conditional(OnNetwork.class)
final class FinalityFollower implements ServiceTask {

  private static final Logger log = LoggerFactory.getLogger(FinalityFollower.class);
  private static final String PURPOSE = "settlement";

  private final GatewayNode gateway;
  private final Optional<TopicPositions> positions;
  private final TopicClients clients;
  private final List<TopicReader> readers = new CopyOnWriteArrayList<>();
  private FinalBlocks blocks = new FinalBlocks();

  FinalityFollower(GatewayNode gateway, Optional<TopicPositions> positions, TopicClients clients) {
    this.gateway = gateway;
    this.positions = positions;
    this.clients = clients;
  }

  @Override
  public void start() {
    try {
      blocks = new FinalBlocks();
      var stored = ReaderPosition.open(positions, PURPOSE);
      readers.add(readSlots(stored));
      var from = ReadFrom.offsets(stored.start().others());
      readers.add(
          clients.read(PURPOSE, Set.of(Topic.SUPERBLOCK), from, it -> onStatuses(it, stored)));
    } catch (RuntimeException e) {
      stop();
      throw Outage.is(e) ? new UnavailableException("cannot follow the settlement", e) : e;
    }
  }

  @Override
  public void stop() {
    readers.forEach(TopicReader::close);
    readers.clear();
  }

  private TopicReader readSlots(ReaderPosition stored) {
    try {
      return clients.readSlots(PURPOSE, stored.start().slot(), it -> onSlots(it, stored));
    } catch (IllegalArgumentException e) {
      log.warn("reading the slot topic from its beginning: {}", e.getMessage());
      return clients.readSlots(PURPOSE, SlotLogPosition.BEGINNING, it -> onSlots(it, stored));
    }
  }

  private synchronized void onSlots(List<SlotEntry> entries, ReaderPosition stored) {
    for (var entry : entries) {
      blocks.read(entry).ifPresent(decided -> applyToAll(decided, stored));
    }
  }

  private synchronized void onStatuses(List<ReceivedRecord> records, ReaderPosition stored) {
    for (var record : records) {
      if (record.message() instanceof SuperblockStatus.Finalized superblock) {
        blocks.read(superblock, record.offset()).ifPresent(decided -> applyToAll(decided, stored));
      }
      if (record.message() instanceof SuperblockStatus.Reorged) {
        for (var node : gateway.chains().values()) {
          asOutage(() -> revalidate(node));
        }
      }
    }
  }

  private void applyToAll(FinalityChange decided, ReaderPosition stored) {
    for (var node : gateway.chains().values()) {
      apply(node, decided);
    }
    if (decided instanceof FinalityChange.Advanced advanced) {
      stored.saver().accept(advanced.position());
    }
  }

  /**
   * Tells a preconfirmation node its chain's last block that is final on L1, which a rollback can
   * lower. A failed call may be partly applied, so the Kafka consumer retries it.
   */
  static void apply(PreconfirmationSdk node, FinalityChange decided) {
    var head = decided.heads().get(node.config().chain());
    if (head == null) {
      return;
    }
    var settled = ConfirmedTip.at(head.value());
    var isRollback = decided instanceof FinalityChange.RolledBack;
    asOutage(() -> {
      var change = settled.blockNumber().compareTo(node.storage().confirmedNumber());
      if (isRollback ? change < 0 : change > 0) {
        node.updateHead(settled).join();
      }
      if (isRollback) {
        revalidate(node);
      }
    });
  }

  private static void revalidate(PreconfirmationSdk node) {
    node.execute(new SdkCommand.NoticeReorg(node.storage().confirmedNumber().next())).join();
  }

  private static void asOutage(Runnable update) {
    try {
      update.run();
    } catch (CompletionException | SdkException.Storage e) {
      throw new UnavailableException("cannot update a chain's confirmed block", e);
    }
  }
}
