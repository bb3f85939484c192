package network.superblock.gateway.kafka;

import com.google.protobuf.ByteString;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Sender;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.preconfirmation.PreconfirmationSdk;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.ssz.MalformedSszException;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.validation.ValidationReason;
import network.superblock.protocol.message.PreconfirmationRecord;
import network.superblock.service.lifecycle.OutageLog;
import network.superblock.service.lifecycle.UnavailableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Gossips the preconfirmations that one chain's sequencer writes to Kafka. Idempotent. */
final class KafkaToGossip {

  private static final Logger log = LoggerFactory.getLogger(KafkaToGossip.class);
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final Set<ValidationReason> TEMPORARY =
      Set.of(ValidationReason.MISSING_PARENT, ValidationReason.MISSING_SCHEDULE);
  private static final Set<ValidationReason> LATE =
      Set.of(ValidationReason.TOO_LATE, ValidationReason.STALE);

  private final PreconfirmationSdk sdk;
  private final boolean publishes;
  private final KnownRecords known;
  private final MeterRegistry meters;
  private final InstantSource clock;
  private final OutageLog outage;

  KafkaToGossip(
      PreconfirmationSdk sdk,
      boolean publishes,
      KnownRecords known,
      MeterRegistry meters,
      InstantSource clock) {
    this.sdk = sdk;
    this.publishes = publishes;
    this.known = known;
    this.meters = meters;
    this.clock = clock;
    this.outage = new OutageLog(log, "chain " + sdk.config().chain() + " is published again");
  }

  void receive(List<ReceivedRecord> records) throws InterruptedException {
    var ids = new ArrayList<Hash32>();
    var lists = new LinkedHashMap<Hash32, RawTxList>();
    var commitments = new ArrayList<SignedCommitment>();
    for (var record : records) {
      // Gossip only the Kafka records that a sequencer wrote. A gateway's records are copies of
      // messages that the gossip network already has.
      var isOurs = publishes && record.sender() instanceof Sender.Sequencer;
      try {
        switch ((PreconfirmationRecord) record.message()) {
          case PreconfirmationRecord.Commitment(_, var bytes) -> {
            var signed = SignedCommitment.decode(ByteString.copyFrom(bytes.toArray()));
            ids.add(KnownRecords.idOf(signed));
            if (isOurs) {
              commitments.add(signed);
            }
          }
          case PreconfirmationRecord.TxList(_, var hash, var bytes) -> {
            var list = new RawTxList(hash, ByteString.copyFrom(bytes.toArray()));
            if (!list.matches()) {
              throw new MalformedSszException("the list has another hash");
            }
            ids.add(hash);
            if (isOurs) {
              lists.put(hash, list);
            }
          }
        }
        if (!isOurs) {
          count("noted", 1);
        }
      } catch (MalformedSszException e) {
        log.warn("skipped offset {} from {}: {}", record.offset(), record.sender(), e.getMessage());
        count("malformed", 1);
      }
    }
    // Mark these preconfirmations as present in Kafka before gossiping them. Otherwise the gateway
    // would write them to Kafka again when a peer sends them back.
    known.add(ids);
    for (var signed : commitments) {
      publish(signed, lists.remove(signed.preconfirmation().rawTxListHash()));
    }
    for (var list : lists.values()) {
      count(outcomeOf("a list", sdk.publish(list)), 1);
    }
  }

  private void publish(SignedCommitment signed, @Nullable RawTxList list)
      throws InterruptedException {
    var attempts =
        Mono.fromFuture(() -> list == null ? sdk.publish(signed) : sdk.publish(signed, list))
            .retryWhen(
                Retry.fixedDelay(Long.MAX_VALUE, PAUSE).filter(e -> mayBecomeValid(signed, e)));
    var outcome = outcomeOf("block " + signed.preconfirmation().blockNumber(), attempts.toFuture());
    if (outcome.equals("published")) {
      outage.worked();
    }
    count(outcome, list == null ? 1 : 2);
  }

  /**
   * Returns whether publishing a rejected preconfirmation is worth retrying. Before its slot ends,
   * L1 may still confirm its missing parent block, or the signer schedule may become available.
   */
  private boolean mayBecomeValid(SignedCommitment signed, Throwable failure) {
    var left =
        signed.preconfirmation().submissionWindowEnd().saturated()
            - clock.instant().getEpochSecond();
    return failure instanceof SdkException.Validation e
        && TEMPORARY.contains(e.reason())
        && left >= 0
        && left <= LONGEST_WAIT.toSeconds();
  }

  /**
   * Waits until a message is gossiped, and returns the outcome as a metric label. Peers can still
   * request a preconfirmation that was too late to gossip or reached nobody.
   */
  private String outcomeOf(String item, Future<?> publishing) throws InterruptedException {
    try {
      publishing.get();
      return "published";
    } catch (ExecutionException failure) {
      var message = "cannot publish " + item + " of chain " + sdk.config().chain();
      log.debug(message, failure);
      return switch (failure.getCause()) {
        case SdkException.Validation e when LATE.contains(e.reason()) -> "late";
        case SdkException.Timeout _ -> "late";
        case SdkException.MissingPeer _ -> "no_peers";
        case SdkException.Validation e -> {
          outage.failed(message + ": " + e.reason().label());
          yield "refused";
        }
        case SdkException.Backpressure _, SdkException.Storage _, SdkException.Network _ ->
            throw new UnavailableException(message, failure);
        case null, default -> throw new IllegalStateException(message, failure);
      };
    }
  }

  private void count(String outcome, int records) {
    meters.counter("p2p_kafka_read", "outcome", outcome).increment(records);
  }
}
