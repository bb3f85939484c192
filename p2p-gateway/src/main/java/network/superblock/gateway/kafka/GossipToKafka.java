package network.superblock.gateway.kafka;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.libp2p.wire.LruMap;
import network.superblock.messages.Topic;
import network.superblock.preconfirmation.EventSubscription;
import network.superblock.preconfirmation.PreconfirmationSdk;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.storage.KnownCommitment;
import network.superblock.protocol.message.PreconfirmationRecord;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.Outage;
import network.superblock.service.lifecycle.ServiceStop;

/**
 * Writes each accepted preconfirmation and transaction list of one chain to Kafka once. After an
 * outage or a crash, it backfills from the gateway's storage.
 */
final class GossipToKafka {

  private static final int BATCH_SIZE = 256;
  private static final int MAX_AWAITED = 4096;
  private static final int MAX_BATCH_BYTES = 4 << 20;

  private final PreconfirmationSdk sdk;
  private final ChainId chain;
  private final KnownRecords known;
  private final TopicWriter writer;
  private final Callable<?> readToEnd;
  private final MeterRegistry meters;

  /**
   * The hashes of transaction lists that an accepted preconfirmation references, but that have not
   * arrived yet. Only referenced lists are copied to Kafka, because anyone can gossip a list.
   */
  private final Set<Hash32> awaitedLists = Collections.newSetFromMap(new LruMap<>(MAX_AWAITED));

  /**
   * Creates the task that copies gossiped preconfirmations to Kafka.
   *
   * @param readToEnd must block until {@code known} has the ids of all records now in Kafka
   */
  GossipToKafka(
      PreconfirmationSdk sdk,
      KnownRecords known,
      TopicWriter writer,
      Callable<?> readToEnd,
      MeterRegistry meters) {
    this.sdk = sdk;
    this.chain = sdk.config().chain();
    this.known = known;
    this.writer = writer;
    this.readToEnd = readToEnd;
    this.meters = meters;
  }

  void run(ServiceStop serviceStop) {
    try (var events = sdk.subscribe()) {
      writeStored();
      while (true) {
        writeNext(events);
      }
    } catch (InterruptedException | SdkException.Shutdown _) {
      // The gateway is shutting down, so stop copying gossip to Kafka.
    } catch (RuntimeException e) {
      if (!Thread.currentThread().isInterrupted()) {
        serviceStop.because("Chain " + chain + " cannot be written to Kafka", e);
      }
    }
  }

  private void writeNext(EventSubscription events) throws InterruptedException {
    var commitments = new ArrayList<KnownCommitment>();
    var lists = new ArrayList<Hash32>();
    var next = events.nextEvent(Duration.ofHours(1));
    while (next.isPresent()) {
      if (next.get() instanceof SdkEvent.EventsMissed) {
        writeStored();
      }
      if (next.get() instanceof SdkEvent.CommitmentAccepted e) {
        commitments.add(e.commitment());
      }
      if (next.get() instanceof SdkEvent.TxListAccepted e && awaitedLists.remove(e.hash())) {
        lists.add(e.hash());
      }
      next = commitments.size() < BATCH_SIZE ? events.nextEvent(Duration.ZERO) : Optional.empty();
    }
    write(commitments, lists);
  }

  private void writeStored() throws InterruptedException {
    var storage = sdk.storage();
    var page = retry(() -> storage.commitments(storage.confirmedNumber().next(), BATCH_SIZE));
    while (!page.isEmpty()) {
      write(page, List.of());
      var next = page.getLast().blockNumber().next();
      page = retry(() -> storage.commitments(next, BATCH_SIZE));
    }
  }

  private void write(List<KnownCommitment> commitments, List<Hash32> lists)
      throws InterruptedException {
    var ids = new LinkedHashSet<>(lists);
    var signed = new HashMap<Hash32, SignedCommitment>();
    for (var each : commitments) {
      if (each.preconfirmation().namesTxList()) {
        ids.add(each.preconfirmation().rawTxListHash());
      }
      var id = KnownRecords.idOf(each.signed());
      ids.add(id);
      signed.put(id, each.signed());
    }
    var isDone = ids.isEmpty();
    while (!isDone) {
      isDone = retry(() -> appendBatch(ids, signed));
    }
  }

  /** Writes a batch of the gossiped messages that Kafka lacks. Returns true if none remain. */
  private boolean appendBatch(Set<Hash32> ids, Map<Hash32, SignedCommitment> commitments)
      throws Exception {
    if (known.unknown(ids).isEmpty()) {
      return true;
    }
    readToEnd.call();
    var batch = new LinkedHashMap<Hash32, OutgoingMessage>();
    var size = 0;
    for (var id : known.unknown(ids)) {
      var signed = commitments.get(id);
      var content = signed == null ? sdk.storage().txList(id) : Optional.of(signed.encode());
      if (content.isEmpty()) {
        awaitedLists.add(id);
        continue;
      }
      var bytes = Bytes.of(content.get().toByteArray());
      batch.put(
          id,
          signed == null
              ? OutgoingMessage.of(
                  Topic.PRECONF_TXLIST, new PreconfirmationRecord.TxList(chain, id, bytes))
              : OutgoingMessage.of(
                  Topic.PRECONF_COMMITMENT, new PreconfirmationRecord.Commitment(chain, bytes)));
      size += bytes.size();
      if (size >= MAX_BATCH_BYTES) {
        break;
      }
    }
    if (batch.isEmpty()) {
      return true;
    }
    writer.append(List.copyOf(batch.values())).get();
    known.add(batch.keySet());
    meters.counter("p2p_kafka_written").increment(batch.size());
    return size < MAX_BATCH_BYTES;
  }

  private <T> T retry(Callable<T> call) throws InterruptedException {
    return BackOff.DEFAULT.retry(
        "writing chain " + chain + " to Kafka",
        e -> Outage.is(e) || e instanceof SdkException.Storage || e instanceof ExecutionException,
        call);
  }
}
