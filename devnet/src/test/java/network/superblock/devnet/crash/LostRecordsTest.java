package network.superblock.devnet.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import network.superblock.cli.replay.LostRecords;
import network.superblock.cli.service.ServiceClient;
import network.superblock.cli.topic.Broker;
import network.superblock.devnet.chain.ChainClient;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Polling;
import network.superblock.protocol.message.BlockRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Kafka comes back with a slot topic that lacks its last records, as an old disk holds it. */
@ExtendWith(SharedCrashNetwork.class)
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class LostRecordsTest {

  /** Longer than the publisher waits for an acknowledgement. */
  private static final Duration OUTAGE = Duration.ofSeconds(7);

  private final CrashNetwork network;
  private final Broker broker;
  private final ServiceClient blockStore;

  LostRecordsTest(CrashNetwork network) {
    this.network = network;
    var endpoints = network.devnet().endpoints();
    this.broker = new Broker(endpoints.kafka(), Map.of());
    this.blockStore = new ServiceClient("block-store-service", endpoints.blockStoreService());
  }

  @Test
  void recordsThatWereLostInAnOutageArePutBack(@TempDir Path old) throws Exception {
    survives(old, OUTAGE, lost -> lost.putBack(broker, blockStore, _ -> {}));
  }

  /** The publisher may write once before it notices. */
  @Test
  void aTopicThatCameBackAtOnceIsRebuilt(@TempDir Path old) throws Exception {
    survives(old, Duration.ZERO, _ -> LostRecords.rebuild(broker, blockStore, _ -> {}));
  }

  private interface Repair {

    void of(LostRecords lost) throws IOException;
  }

  private void survives(Path old, Duration outage, Repair repair) throws IOException {
    network.devnet().infrastructure().withoutKafka(() -> copy(network.slotTopic(), old));
    network.commitAnXt();
    var heads = heads();
    network
        .devnet()
        .infrastructure()
        .withoutKafka(() -> {
          DataDirectory.delete(network.slotTopic());
          copy(old, network.slotTopic());
          await().pollDelay(outage).until(() -> true);
        });

    var made = new ArrayList<BlockCount>();
    network.devnet().endpoints().sequencers().values().forEach(s -> made.add(BlockCount.of(s)));
    var xt = network.submit(network.signPingPong());
    for (var rollup : made)
      assertThat(Polling.until(CrashNetwork.LIMIT, () -> rollup.since().all() > 5))
          .as("blocks go on")
          .isTrue();
    assertThat(network.isCommitted(xt)).as("an xT commits on a log that lacks records").isFalse();
    var finding = LostRecords.find(broker, blockStore);
    assertThat(finding.good()).isFalse();
    assertThat(finding.remedy()).contains("superblock restore-log");

    repair.of(LostRecords.of(broker, blockStore).orElseThrow());
    assertThat(LostRecords.find(broker, blockStore).good()).isTrue();
    network.commitAnXt();
    heads.forEach((rollup, head) ->
        assertThat(rollup.blockAt(BigInteger.valueOf(head.number().value())))
            .as("a block that was there before")
            .isEqualTo(head));
    var _ = Audit.of(network);
  }

  /** The last blocks that hold what was decided in the lost records. */
  private Map<ChainClient, BlockRef> heads() {
    var heads = new HashMap<ChainClient, BlockRef>();
    for (var chain : network.devnet().endpoints().sequencers().keySet()) {
      var rollup = network.demos().rollup(chain);
      heads.put(rollup, rollup.blockAt(rollup.blockNumber()));
    }
    return heads;
  }

  private static void copy(Path from, Path to) {
    try (var files = Files.list(from)) {
      Files.createDirectories(to);
      for (var file : files.toList()) Files.copy(file, to.resolve(file.getFileName()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
