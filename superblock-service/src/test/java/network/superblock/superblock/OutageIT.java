package network.superblock.superblock;

import static network.superblock.api.superblock.SuperblockState.FINALIZED;
import static network.superblock.api.superblock.SuperblockState.QUEUED;
import static network.superblock.api.superblock.SuperblockState.SENT;
import static network.superblock.testkit.ProblemAssertions.assertUnavailable;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.embedded.TcpProxy;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.SuperblockStatus.Finalized;
import network.superblock.protocol.message.SuperblockStatus.Included;
import network.superblock.protocol.message.SuperblockStatus.Sent;
import network.superblock.testkit.PostgresAdmin;
import network.superblock.testkit.ServiceBuilder;
import network.superblock.testkit.SharedPostgres;
import network.superblock.testkit.SmallDatabase;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** What the service depends on is away, at its start and between its superblocks. */
@Timeout(400)
@Tag("nightly")
class OutageIT {

  private static final String ALL = "/api/v1/superblocks";

  /** One history: each part needs what the part before has left. */
  @Test
  void waitsAtItsStartAndPublishesEverySuperblockInTheEnd() {
    try (var fixture = new PublishingFixture(TestNetwork.startWithOwnBroker())) {
      var network = fixture.network;
      var toL1 = network.proxyTo(fixture.l1.node().port().number());
      var toPostgres = network.proxyTo(network.database().port().number());
      network.stopBroker();

      var service =
          fixture.startService(
              replica(fixture)
                  .withDatabase(toPostgres)
                  .set("superblock.l1.url", "http://127.0.0.1:" + toL1.port()));
      service.awaitDown("kafka", "postgres", "l1");
      assertUnavailable(service.raw().get(ALL));

      network.startBroker();
      service.awaitUp("kafka");
      toPostgres.heal();
      service.awaitUp("postgres");
      service.awaitDown("l1");
      toL1.heal();
      service.awaitReady();

      withoutKafka(fixture);
      withoutPostgres(fixture, toPostgres);
      withoutL1(fixture, toL1);
      withoutWrites(fixture);
      awaitAnnouncements(fixture, 4);
      assertThat(fixture.context().isActive()).isTrue();
    }
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void publishesWhenAFullDiskHasSpaceAgain(CapturedOutput log) {
    try (var small = SmallDatabase.beside(SharedPostgres.databaseOf(OutageIT.class));
        var fixture = new PublishingFixture(TestNetwork.start())) {
      fixture.startService(replica(fixture).withDatabase(small.database())).awaitReady();

      small.fill();
      fixture.build();
      fixture.await().until(() -> log.toString().contains("No space left on device"));
      fixture.await().until(() -> fixture.metric("superblock_publishing_stuck", "") == 1);
      small.empty();

      mineUntilFinal(fixture, 1);
      fixture.await().until(() -> fixture.metric("superblock_publishing_stuck", "") == 0);
      awaitAnnouncements(fixture, 1);
    }
  }

  /** The test mines faster than the service polls, and a replacement would be announced as well. */
  private static ServiceBuilder replica(PublishingFixture fixture) {
    return fixture.replica().set("superblock.publishing.replace-after", 1000);
  }

  /** L1 is followed as before, and the topic learns of it later. */
  private static void withoutKafka(PublishingFixture fixture) {
    var service = fixture.service();
    fixture.awaitStatus(fixture.build().number(), SENT);

    fixture.network.stopBroker();
    service.awaitDown("kafka");
    assertThat(service.isReady()).as("ready without Kafka").isTrue();
    mineUntilFinal(fixture, 1);

    fixture.network.startBroker();
    service.awaitUp("kafka");
  }

  private static void withoutPostgres(PublishingFixture fixture, TcpProxy toPostgres) {
    var service = fixture.service();
    toPostgres.cut();
    service.awaitDown("postgres");
    fixture.build();
    assertUnavailable(service.raw().get(ALL));
    assertUnavailable(service.raw().get(ALL + "/1"));

    toPostgres.heal();
    service.awaitReady();
    mineUntilFinal(fixture, 2);
  }

  private static void withoutL1(PublishingFixture fixture, TcpProxy toL1) {
    var service = fixture.service();
    toL1.cut();
    service.awaitDown("l1");
    service.awaitReady();
    fixture.awaitStatus(fixture.build().number(), QUEUED);

    toL1.heal();
    service.awaitUp("l1");
    mineUntilFinal(fixture, 3);
  }

  private static void withoutWrites(PublishingFixture fixture) {
    var postgres = new PostgresAdmin(fixture.network.database());
    postgres.makeReadOnly();
    fixture.service().awaitDown("postgres");
    fixture.build();

    postgres.makeWritable();
    fixture.service().awaitReady();
    mineUntilFinal(fixture, 4);
  }

  private static void mineUntilFinal(PublishingFixture fixture, long number) {
    // A transaction that is mined before it is recorded as sent is never announced as published.
    fixture.awaitStatus(number, SENT);
    fixture.mineUntil(number, FINALIZED);
  }

  private static void awaitAnnouncements(PublishingFixture fixture, int superblocks) {
    for (long number = 1; number <= superblocks; number++) {
      var each = number;
      fixture
          .await()
          .untilAsserted(() ->
              assertThat(announced(fixture, each))
                  .hasExactlyElementsOfTypes(Sent.class, Included.class, Finalized.class));
    }
  }

  /** Leaves out repeats: the service announces again if the broker's acknowledgement was lost. */
  private static List<ProtocolMessage> announced(PublishingFixture fixture, long number) {
    return fixture.announced().stream()
        .filter(message ->
            message instanceof SuperblockStatus status && status.number().value() == number)
        .distinct()
        .toList();
  }
}
