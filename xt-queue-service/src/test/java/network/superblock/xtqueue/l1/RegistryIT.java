package network.superblock.xtqueue.l1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.superblock.clients.jsonrpc.TestNodes;
import network.superblock.clients.l1.L1Client;
import network.superblock.clients.l1.L1Properties;
import network.superblock.clients.l1.RegistryReader;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.queue.XtTraffic;
import network.superblock.service.clock.ManualClock;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.testkit.LaggingBalancer;
import network.superblock.testkit.TestL1;
import network.superblock.xtqueue.RollupDirectory;
import network.superblock.xtqueue.RollupDirectory.Registration;
import network.superblock.xtqueue.SequencerEndpoints;
import network.superblock.xtqueue.XtHaltSwitch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** What the queue learns from a real registry: who takes part, and where sequencers respond. */
@Timeout(120)
@Tag("acceptance")
class RegistryIT {

  private static final Instant GENESIS = Instant.parse("2026-01-01T00:00:00Z");
  private static final SlotSchedule SCHEDULE =
      new SlotSchedule(
          GENESIS, Duration.ofSeconds(12), Duration.ofSeconds(8), Duration.ofSeconds(3));
  private static final ChainId EARLY = new ChainId(11);
  private static final ChainId LATE = new ChainId(12);
  private static final ChainId UNKNOWN = new ChainId(13);
  private static final Slot LATER = new Slot(100);
  private static final Duration LONG = Duration.ofSeconds(60);

  private final TestL1 l1 =
      TestL1.start(
          List.of(),
          List.of(
              rollup(EARLY, new Slot(1), "https://early.example:8545/rpc"),
              rollup(LATE, LATER, "ws://late.example")));
  private final ManualClock clock = new ManualClock(GENESIS);
  private final RegistryReader registry = new RegistryReader(client(), properties(), clock);
  private final XtHaltSwitchWatcher halt = new XtHaltSwitchWatcher(client(), properties());

  @AfterEach
  void stop() {
    halt.close();
    l1.close();
  }

  @Test
  void aRollupIsActiveFromItsFirstSlotUntilItIsDeactivated() {
    var rollups = new RegisteredRollups(registry, SCHEDULE, clock);
    assertThatThrownBy(() -> rollups.registrationOf(EARLY))
        .isInstanceOf(UnavailableException.class);

    registry.open();
    assertThat(rollups.registrationOf(EARLY)).isEqualTo(Registration.ACTIVE);
    assertThat(rollups.registrationOf(LATE)).isEqualTo(Registration.INACTIVE);
    assertThat(rollups.registrationOf(UNKNOWN)).isEqualTo(Registration.UNKNOWN);
    clock.set(SCHEDULE.startOf(LATER).minusNanos(1));
    assertThat(rollups.registrationOf(LATE)).isEqualTo(Registration.INACTIVE);
    clock.set(SCHEDULE.startOf(LATER));
    assertThat(rollups.registrationOf(LATE)).isEqualTo(Registration.ACTIVE);

    l1.callAsOwner(RegistryContract.deactivate(EARLY));
    registry.probe();
    assertThat(rollups.registrationOf(EARLY)).as("not final yet").isEqualTo(Registration.ACTIVE);
    l1.mine(2);
    registry.probe();
    assertThat(rollups.registrationOf(EARLY)).isEqualTo(Registration.INACTIVE);
  }

  @Test
  void aRollupIsLeavingBeforeThatIsFinal() {
    await().atMost(LONG).until(halt::traffic, XtTraffic.OPEN::equals);
    assertThat(halt.leaving()).isEmpty();

    l1.callAsOwner(RegistryContract.deactivate(EARLY));

    await().atMost(LONG).until(halt::leaving, Set.of(EARLY)::equals);
  }

  @Test
  void aHaltCountsBeforeItIsFinal() {
    await().atMost(LONG).until(halt::traffic, XtTraffic.OPEN::equals);
    l1.callAsOwner(RegistryContract.haltXts(true));
    await().atMost(LONG).until(halt::traffic, XtTraffic.HALTED::equals);
    l1.callAsOwner(RegistryContract.haltXts(false));
    await().atMost(LONG).until(halt::traffic, XtTraffic.OPEN::equals);
  }

  @Test
  void aLaggingNodeDoesNotLiftAHalt() throws IOException {
    try (var balancer = new LaggingBalancer(l1.url(), 1)) {
      l1.callAsOwner(RegistryContract.haltXts(true));
      try (var watcher = new XtHaltSwitchWatcher(client(balancer.url()), properties())) {
        await().atMost(LONG).until(watcher::traffic, XtTraffic.HALTED::equals);
        balancer.lagFor(_ -> true);
        // One look at the switch takes two calls.
        await().atMost(LONG).until(() -> balancer.staleResponses() > 4);
        assertThat(watcher.traffic()).isEqualTo(XtTraffic.HALTED);
      }
    }
  }

  @Test
  void aSwitchWhoseReadingRevertsIsNotOpen() throws IOException {
    // This code reverts whatever it is asked.
    JsonRpcClient.of(l1.url()).call("anvil_setCode", l1.registry().toString(), "0x60006000fd");
    l1.mine(1);

    try (var balancer = new LaggingBalancer(l1.url(), 1)) {
      // The balancer counts only the lagging node's responses, and both nodes have this code.
      balancer.lagFor(_ -> true);
      try (var watcher = new XtHaltSwitchWatcher(client(balancer.url()), properties())) {
        await().atMost(LONG).until(() -> balancer.staleResponses() > 4);
        assertThat(watcher.traffic()).isEqualTo(XtTraffic.NOT_READ_YET);
      }
    }
  }

  @Test
  void anEndpointIsWhatIsRegisteredIfThatIsAnHttpAddress() {
    var endpoints = new RegisteredRollups(registry, SCHEDULE, clock);
    assertThatThrownBy(() -> endpoints.endpointOf(EARLY)).isInstanceOf(UnavailableException.class);

    registry.open();
    assertThat(endpoints.endpointOf(EARLY)).contains(URI.create("https://early.example:8545/rpc"));
    assertThat(endpoints.endpointOf(LATE)).as("no HTTP").isEmpty();
    assertThat(endpoints.endpointOf(UNKNOWN)).isEmpty();

    l1.callAsOwner(RegistryContract.setEndpoint(EARLY, "http://moved.example"));
    l1.mine(2);
    registry.probe();
    assertThat(endpoints.endpointOf(EARLY)).contains(URI.create("http://moved.example"));
  }

  @Test
  void isAskedOnlyWhereAnL1IsConfigured() {
    try (var without = context(Map.of());
        var with = context(Map.of("superblock.l1.url", l1.url().toString()))) {
      assertThat(without.getBeansOfType(RollupDirectory.class)).isEmpty();
      assertThat(without.getBeansOfType(SequencerEndpoints.class)).isEmpty();
      assertThat(with.getBean(RollupDirectory.class)).isInstanceOf(RegisteredRollups.class);
      assertThat(without.getBeansOfType(XtHaltSwitch.class)).isEmpty();
      assertThat(with.getBean(XtHaltSwitch.class)).isInstanceOf(XtHaltSwitchWatcher.class);
      assertThat(with.getBean(SequencerEndpoints.class)).isInstanceOf(RegisteredRollups.class);
    }
  }

  private AnnotationConfigApplicationContext context(Map<String, Object> settings) {
    var context = new AnnotationConfigApplicationContext();
    context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", settings));
    context.registerBean(RegistryReader.class, () -> registry);
    context.registerBean(SlotSchedule.class, () -> SCHEDULE);
    context.registerBean(InstantSource.class, () -> clock);
    context.registerBean(L1Client.class, this::client);
    context.registerBean(L1Properties.class, this::properties);
    context.register(XtHaltSwitchWatcher.class, RegisteredRollups.class);
    context.refresh();
    return context;
  }

  private L1Client client() {
    return client(l1.url());
  }

  private static L1Client client(URI url) {

    return new L1Client(TestNodes.client(url));
  }

  private L1Properties properties() {
    return new L1Properties(
        List.of(l1.url()),
        null,
        l1.registry(),
        null,
        0,
        Duration.ofMillis(200),
        Duration.ofSeconds(5),
        1000);
  }

  private static RegisteredRollup rollup(ChainId chain, Slot start, String endpoint) {
    var hash = new byte[32];
    hash[0] = (byte) chain.value();
    return new RegisteredRollup(
        chain,
        RollupKind.STANDALONE,
        TestL1.OWNER,
        new BlockRef(new BlockNumber(0), Hash32.of(hash)),
        TestL1.OWNER,
        TestL1.OWNER,
        TestL1.OWNER,
        endpoint,
        start,
        true);
  }
}
