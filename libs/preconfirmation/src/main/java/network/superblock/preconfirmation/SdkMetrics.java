package network.superblock.preconfirmation;

import io.micrometer.common.KeyValues;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.Locale;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records a node's meters and spans with Micrometer. The module's README explains them. */
public record SdkMetrics(MeterRegistry meters, ObservationRegistry observations) {

  public static final String GOSSIP_RECEIVED = "p2p_gossip_received_total";
  public static final String GOSSIP_PUBLISH = "p2p_gossip_publish_total";
  public static final String REQUESTS = "p2p_reqresp_requests_total";
  public static final String REQUEST_LATENCY = "p2p_reqresp_latency_seconds";
  public static final String CACHE_HITS = "p2p_cache_hits_total";
  public static final String VALIDATION_FAILURES = "p2p_validation_failures_total";
  public static final String PEER_SCORE = "p2p_peer_score_gauge";
  public static final String BYTES = "p2p_bytes_total";
  public static final String BANS = "p2p_bans_total";
  public static final String PENDING = "p2p_pending_commitments";
  public static final String HEAD = "p2p_head_block";
  public static final String SYNC_STATUS = "p2p_sync_status";
  public static final String PEERS = "p2p_peers";
  public static final String SCHEDULE_END = "p2p_schedule_end_seconds";

  public static final SdkMetrics NONE =
      new SdkMetrics(new CompositeMeterRegistry(), ObservationRegistry.NOOP);

  private static final Logger log = LoggerFactory.getLogger(SdkMetrics.class);

  /** Registers a gauge, replacing any with the same labels left over from a closed node. */
  public void watch(String name, Supplier<Number> value, String... labels) {
    meters.find(name).tags(labels).meters().forEach(meters::remove);
    Gauge.builder(name, value).tags(labels).register(meters);
  }

  void count(String name, String... labels) {
    meters.counter(name, labels).increment();
  }

  Observation begin(String name) {
    return Observation.start(name, observations);
  }

  /** Ends and logs a tracing span. Only {@code labels}, not {@code details}, become metric tags. */
  static void end(Observation span, KeyValues labels, KeyValues details) {
    var line = log.atDebug();
    for (var field : labels.and(details)) {
      line = line.addKeyValue(field.getKey(), field.getValue());
    }
    line.log("handled");
    span.lowCardinalityKeyValues(labels).highCardinalityKeyValues(details).stop();
  }

  static String label(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  static String label(String topicOrProtocol) {
    return topicOrProtocol.substring(topicOrProtocol.lastIndexOf('/') + 1);
  }
}
