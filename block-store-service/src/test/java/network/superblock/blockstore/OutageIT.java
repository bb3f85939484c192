package network.superblock.blockstore;

import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.testkit.ProblemAssertions.assertUnavailable;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import network.superblock.api.block.BlockReport;
import network.superblock.embedded.TcpProxy;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.L2Block;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the store depends on is away, at its start and in the middle of a slot. */
@Timeout(300)
@Tag("nightly")
class OutageIT {

  private static final String BLOCKS = "/api/v1/chains/11111/blocks/";

  private final TestRollup rollup = new TestRollup(TestStore.A);
  private final TestNetwork network = TestStore.afterAllBlocks(TestNetwork.startWithOwnBroker());
  private final TestStore store = new TestStore(network, rollup);

  @AfterEach
  void stop() {
    network.close();
  }

  /** One history: each part needs what the part before has left. */
  @Test
  void waitsAtItsStartAndGivesEveryVerdictInTheEnd() {
    var toL1 = network.proxyTo(store.l1.url().getPort());
    var toPostgres = network.proxyTo(network.database().port().number());
    network.stopBroker();
    var context = store.replica("a").withL1(store.l1, toL1).withDatabase(toPostgres).start();
    var service = RunningService.of(context);
    service.awaitDown("kafka", "postgres", "l1");
    assertUnavailable(service.raw().get(BLOCKS + "latest"));
    network.startBroker();
    service.awaitUp("kafka");
    toPostgres.heal();
    service.awaitUp("postgres");
    service.awaitDown("l1");
    toL1.heal();
    service.awaitReady();

    withoutKafka(service);
    withoutPostgres(service, toPostgres);
    withoutL1(service, toL1);
    assertThat(context.isActive()).isTrue();
  }

  private void withoutKafka(RunningService service) {
    store.publisher.open();
    var block = rollup.moveOn("without Kafka");
    network.stopBroker();
    service.awaitDown("kafka");
    assertThat(service.isReady()).as("ready without Kafka").isTrue();
    assertRefused(() -> reportOn(block, service), 404, "not-found");
    var submitted = CompletableFuture.runAsync(() -> store.submit(block));
    network.startBroker();
    submitted.join();
    isAccepted(service, block);
    service.awaitUp("kafka");
  }

  private void withoutPostgres(RunningService service, TcpProxy toPostgres) {
    store.publisher.open();
    var block = rollup.moveOn("without Postgres");
    toPostgres.cut();
    service.awaitDown("postgres");
    store.submit(block);
    assertUnavailable(service.raw().get(BLOCKS + block.hash()));
    toPostgres.heal();
    isAccepted(service, block);
    service.awaitReady();
  }

  /** The registry is known from before. */
  private void withoutL1(RunningService service, TcpProxy toL1) {
    store.publisher.open();
    toL1.cut();
    service.awaitDown("l1");
    service.awaitReady();
    var block = rollup.moveOn("without L1");
    store.submit(block);
    isAccepted(service, block);
    toL1.heal();
    service.awaitUp("l1");
  }

  private void isAccepted(RunningService service, L2Block block) {
    assertThat(store.verdicts.on(block)).isInstanceOf(Accepted.class);
    assertThat(reportOn(block, service).hash()).isEqualTo(block.hash());
  }

  private static BlockReport reportOn(L2Block block, RunningService service) {
    return service.client().blocks().get(block.chain(), block.hash().toString());
  }
}
