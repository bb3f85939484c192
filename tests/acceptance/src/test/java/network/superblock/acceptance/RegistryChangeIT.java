package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static network.superblock.acceptance.TestDevnet.ON_L1;
import static network.superblock.acceptance.TestDevnet.clientAt;
import static network.superblock.acceptance.TestDevnet.superblockOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import network.superblock.api.slot.RollupReport;
import network.superblock.api.superblock.SuperblockReport.RollupBlock;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.infrastructure.Chains.RollupNode;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The registry's changes take effect at the first slot after they are final. */
@Timeout(300)
@WholeNetwork
@Tag("nightly")
class RegistryChangeIT {

  private static final long GAS = 1_000_000;
  private static final Rollup ROLLUP = Rollup.number(2);
  private static final ChainId C = ROLLUP.chain();

  private final TestDevnet network;

  private final RollupNode joining;

  RegistryChangeIT(TestDevnet network) {
    this.network = network;
    this.joining = network.devnet().chains().startRollup(ROLLUP);
  }

  @Test
  void aThirdJoinsChangesItsKeyLeavesAndReturnsWhileTheOthersGoOn() {
    assertThat(find(C)).isEmpty();
    // As in the handbook, the sequencer starts first. Readers refuse its first claim.
    var starting = CompletableFuture.supplyAsync(() -> join(joining));
    await()
        .atMost(LIMIT)
        .ignoreExceptions()
        .until(() ->
            new RunningService(servicesOf(joining).getLast().http())
                .prometheus()
                .lines()
                .anyMatch(line -> line.matches("superblock_dead_letters_total.*} [1-9].*")));
    saysThatItIsNotRegistered(new RunningService(servicesOf(joining).getLast().http()));
    send(RegistryContract.waiveVerification(C, true));
    var registered = send(RegistryContract.register(entry(ROLLUP, endpointOf(joining))));
    awaitRegistry(RollupReport::active);
    commitsAnXtWith(starting.join(), Accounts.user(10));

    leave(joining);
    var changed =
        new Rollup(ROLLUP.index(), C, DevKey.named("the rollup's other key"), ROLLUP.coordinator());
    var back = new RollupNode(changed, joining.node(), Optional.empty(), Optional.empty());
    // The slash makes it another endpoint for the registry.
    var update = entry(changed, endpointOf(back) + "/");
    send(RegistryContract.setEndpoint(C, update.endpoint()));
    send(RegistryContract.setKeys(C, update.sequencer(), update.coordinator()));
    awaitRegistry(rollup -> isAs(rollup, update));
    theOthersGoOn();
    var joined = join(back);
    commitsAnXtWith(joined, Accounts.user(11));

    var deactivated = send(RegistryContract.deactivate(C));
    var seenIn = awaitLeaving();

    theOthersGoOn();
    var relay = SlotTopicRelay.read(network.devnet().endpoints().kafka());
    assertTookPartBetween(registered, deactivated, relay.openings());
    assertThat(relay.openings().stream().filter(opening -> opening.slot().value() == seenIn + 1))
        .as("the first slot after finality")
        .isNotEmpty()
        .allSatisfy(opening -> assertThat(opening.heads()).doesNotContainKey(C));

    returnsWithAllItsBlocks(update, joined);
    send(RegistryContract.deactivate(C));
    awaitLeaving();
    leave(back);
  }

  /** Its sequencer has made blocks all the time, while readers refused its key. */
  private void returnsWithAllItsBlocks(RegisteredRollup entry, Joined joined) {
    send(RegistryContract.register(entry));
    awaitRegistry(RollupReport::inCurrentSlot);
    commitsAnXtWith(joined, Accounts.user(10));
    assertThat(clientAt(joined.sequencer()).sequencer().report().alarms().toString())
        .doesNotContain("BlockRejected");
  }

  /** Returns the slot in which the registry first showed the rollup as inactive. */
  private long awaitLeaving() {
    var seenIn = awaitRegistry(rollup -> !rollup.active());
    awaitSlot(seenIn + 2);
    assertThat(find(C).orElseThrow().inCurrentSlot()).isFalse();
    assertThat(network.slots().current().slot().orElseThrow().rollups()).containsExactly(A, B);
    return seenIn;
  }

  private void commitsAnXtWith(Joined joined, DevKey user) {
    assertItsGatewayShowsItsPromises(joined.gateway());
    var sequencer = joined.sequencer();
    var sequencers = Map.of(A, network.devnet().endpoints().sequencers().get(A), C, sequencer);
    var demos = new Demos(sequencers, new SecureRandom());
    assertThat(find(C).orElseThrow().inCurrentSlot()).isTrue();
    var xt = demos.sign(Demo.PINGPONG, user, A, C);
    var report = network.finalized(network.submitOnceItsRollupsAreKnown(xt));
    var superblock = network.superblock(superblockOf(report));
    assertThat(superblock.blocks()).extracting(RollupBlock::chainId).contains(A, C);
    var slot = network.slots().get(requireNonNull(report.slot()));
    assertThat(slot.rollups()).containsExactly(A, B, C);
  }

  /** Its own sequencer's, and those that the gateways of the others gossip. */
  private static void assertItsGatewayShowsItsPromises(URI gateway) {
    var api = clientAt(gateway).gateway();
    for (var chain : List.of(C, A)) {
      Await.within(LIMIT)
          .alias("preconfirmations of " + chain)
          .until(() -> !api.commitments(chain, 0, null, null).items().isEmpty());
    }
  }

  /** In every slot whose registry knows it as active, and in no other. */
  private static void assertTookPartBetween(
      long registered, long deactivated, List<SlotOpening> openings) {
    for (var opening : openings) {
      var l1Block = opening.l1Block().number();
      assertThat(opening.headOf(C).isPresent())
          .as("takes part in slot %s of L1 block %d", opening.slot(), l1Block)
          .isEqualTo(l1Block >= registered && l1Block < deactivated);
    }
  }

  private void theOthersGoOn() {
    network.finalizePingPong(Accounts.user(12));
  }

  private RegisteredRollup entry(Rollup rollup, String endpoint) {
    return new RegisteredRollup(
        C,
        RollupKind.STANDALONE,
        Accounts.owner().address(),
        genesisOf(joining),
        rollup.sequencer().address(),
        rollup.coordinator().address(),
        RollupView.CONTRACTS.mailbox(),
        endpoint,
        new Slot(1),
        true);
  }

  /** The queue plans the rollup's xTs through this address. */
  private String endpointOf(RollupNode node) {
    return servicesOf(node).getLast().http().toString();
  }

  private static BlockRef genesisOf(RollupNode on) {
    var client = new NodeClient(on.node().rpc());
    return client.genesis();
  }

  private static boolean isAs(RollupReport rollup, RegisteredRollup entry) {
    return rollup.sequencer().equals(entry.sequencer())
        && rollup.endpoint().equals(entry.endpoint());
  }

  /** The L1 block that holds the transaction. */
  private long send(Bytes input) {
    var receipt =
        Accounts.owner().transact(network.l1(), Optional.of(ON_L1.registry()), input, GAS);
    return receipt.height();
  }

  /** Waits until the registry, as of a final block, shows it; the slot in which it does. */
  private long awaitRegistry(Predicate<RollupReport> isSo) {
    Await.within(LIMIT)
        .untilAsserted(() ->
            assertThat(find(C).filter(isSo).isPresent())
                .as("the registry shows it: %s", network.slots().registry())
                .isTrue());
    return slotNow();
  }

  private static void saysThatItIsNotRegistered(RunningService sequencer) {
    var fault = "this rollup is not registered";
    var client = sequencer.client();
    await()
        .atMost(LIMIT)
        .untilAsserted(() -> assertThat(client.sequencer().report()).asString().contains(fault));
    for (var check : List.of("progress", "registration")) {
      await()
          .atMost(LIMIT)
          .untilAsserted(
              () -> assertThat(client.actuator().health(check)).asString().contains(fault));
    }
    assertThat(sequencer.isReady()).isTrue();
  }

  private void awaitSlot(long slot) {
    Await.within(LIMIT).until(() -> slotNow() >= slot);
  }

  private Optional<RollupReport> find(ChainId chain) {
    return network.slots().registry().rollups().stream()
        .filter(rollup -> rollup.chainId().equals(chain))
        .findFirst();
  }

  private long slotNow() {
    return network.slots().current().slot().orElseThrow().slot().value();
  }

  private record Joined(URI gateway, URI sequencer) {}

  private List<ServiceSpec> servicesOf(RollupNode node) {
    var plan = network.devnet().plan();
    return List.of(plan.gateway(node.rollup()), plan.sequencer(node));
  }

  private Joined join(RollupNode node) {
    var services = servicesOf(node);
    network.devnet().services().start(services);
    return new Joined(services.getFirst().http(), services.getLast().http());
  }

  private void leave(RollupNode node) {
    servicesOf(node).reversed().forEach(network.devnet().services()::stop);
  }
}
