package network.superblock.sequencer.proxy;

import java.net.URI;
import java.time.Duration;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.service.lifecycle.Failures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client for this sequencer's op-conductor. */
record Conductor(URI url) {

  private static final Logger log = LoggerFactory.getLogger(Conductor.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Hands over op-conductor leadership, if held, at shutdown. Failures are only logged. */
  void transferLeadership() {
    try {
      var rpc = JsonRpcClient.of(url, TIMEOUT);
      if (rpc.call("conductor_leader").asBoolean()) {
        rpc.call("conductor_transferLeader");
        log.info("another member leads now");
      }
    } catch (RuntimeException e) {
      log.warn(
          "leadership transfer failed; op-conductor fails over once blocks stop: {}",
          Failures.describe(e));
    }
  }
}
