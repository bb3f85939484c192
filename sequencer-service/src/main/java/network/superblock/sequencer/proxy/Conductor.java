package network.superblock.sequencer.proxy;

import java.net.URI;
import java.time.Duration;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.service.lifecycle.Failures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Talks to this member's op-conductor. */
record Conductor(URI url) {

  private static final Logger log = LoggerFactory.getLogger(Conductor.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * Hands the lead to another member, if this one has it. A failure must not keep the service from
   * stopping.
   */
  void giveUpLead() {
    try {
      var rpc = JsonRpcClient.of(url, TIMEOUT);
      if (rpc.call("conductor_leader").asBoolean()) {
        rpc.call("conductor_transferLeader");
        log.info("another member leads now");
      }
    } catch (RuntimeException e) {
      log.warn("op-conductor keeps the lead until it misses the blocks: {}", Failures.describe(e));
    }
  }
}
