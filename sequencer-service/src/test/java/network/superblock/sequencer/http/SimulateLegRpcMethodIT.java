package network.superblock.sequencer.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.OpAttributes;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.BundleRound;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.SequencerProperties;
import network.superblock.sequencer.TestRollup;
import network.superblock.sequencer.building.CoordinatorAccount;
import network.superblock.sequencer.calls.PublicClient;
import network.superblock.sequencer.domain.standalone.BlockClock;
import network.superblock.service.clock.ManualClock;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationJson;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

@Timeout(120)
@Tag("acceptance")
class SimulateLegRpcMethodIT {

  private final ManualClock clock = new ManualClock(TestNetwork.SCHEDULE.genesis());
  @AutoClose private final TestRollup rollup = TestRollup.onAnvil(71_064, clock);
  private final BlockClock blocks = new BlockClock(Duration.ofSeconds(1), rollup.mailbox());
  private final List<Duration> pauses = new ArrayList<>();
  private final Set<BlockNumber> closed = new HashSet<>();
  private Optional<BlockAttributes> planned = Optional.empty();

  @Test
  void aBlockThatArrivesMeanwhileDoesNotFailTheLeg() {
    var before = rollup.client().head();
    var moving =
        rollup.client((_, method, arguments) -> {
          if (method.getName().equals("simulation")) {
            var next = blocks.after(before.ref(), before.timestamp(), clock.instant());
            var built = (BuildResult.Built) rollup.client().build(next, List.of());
            rollup.client().adopt(built.payload());
          }
          return method.invoke(rollup.client(), arguments);
        });

    assertThat(simulate(moving)).isInstanceOf(SimulationResult.Succeeded.class);
    assertThat(rollup.client().head().parentHash()).isEqualTo(before.hash());
  }

  @Test
  void waitsForABlockThatIsDueBeforeTheLegMayHaveEnded() {
    simulate(rollup.client());
    assertThat(pauses).isEmpty();

    clock.advance(Duration.ofMillis(980));

    assertThat(simulate(rollup.client())).isInstanceOf(SimulationResult.Succeeded.class);
    assertThat(pauses).singleElement().matches(pause -> pause.toMillis() > 20);
  }

  @Test
  void announcesNoBlockWhileTheCoordinatorLacksEther() {
    var coordinator = rollup.coordinator().address().toString();
    rollup.client().read("anvil_setBalance", coordinator, "0xffff");
    assertThatThrownBy(this::nextBlock).hasMessageContaining(coordinator + " has too little ether");

    rollup.client().read("anvil_setBalance", coordinator, "0xffffffffffffffff");
    assertThat(nextBlock().parent()).isEqualTo(rollup.client().head().ref());
  }

  @Test
  void aLaterRoundRunsInTheBlockOfTheFirst() {
    var method = methodOn(rollup.client());
    var leg = payment();
    var request = request(nextBlock(), leg);
    var first = SimulationJson.response(method.response(request));
    var head = rollup.client().head();
    var next = blocks.after(head.ref(), head.timestamp(), clock.instant());
    var built = (BuildResult.Built) rollup.client().build(next, leg);
    rollup.client().adopt(built.payload());

    assertThat(SimulationJson.response(method.response(request))).isEqualTo(first);
    assertThat(first.result()).isInstanceOf(SimulationResult.Succeeded.class);
    // On the new head the payment's nonce is used.
    assertThat(SimulationJson.response(method.response(request(nextBlock(), leg))).result())
        .isInstanceOf(SimulationResult.Failed.class);
  }

  @Test
  void refusesABlockWhoseNumberDoesNotFollowItsParent() {
    var json = SimulationJson.write(nextBlock());
    json.withObjectProperty("parent").put("number", 0);
    var request = request(SimulationJson.block(json), payment());

    assertThatThrownBy(() -> methodOn(rollup.client()).response(request))
        .hasMessageContaining("does not have the block's parent");
  }

  @Test
  void announcesTheBlockThatTheClockPlansAndTheTimeLeftToVote() {
    var head = rollup.client().head();
    var next = blocks.after(head.ref(), head.timestamp(), clock.instant());
    clock.advance(Duration.ofMillis(300));

    var early = nextBlock();
    clock.advance(Duration.ofSeconds(2));
    var late = nextBlock();

    assertThat(early.timestamp()).isEqualTo(next.timestamp().getEpochSecond());
    assertThat(early.randomness()).isEqualTo(next.randomness());
    assertThat(early.dueIn()).hasMillis(700);
    assertThat(early.votesFor()).hasMillis(500);
    assertThat(List.of(late.dueIn(), late.votesFor())).containsOnly(Duration.ZERO);
  }

  @Test
  void announcesTheSequencersOwnAttributesOnlyWhileTheyFollowTheHead() {
    var head = rollup.client().head();
    var own =
        new BlockAttributes(
            head.ref(), head.timestamp().plusSeconds(5), rollup.mailbox(), head.hash());
    planned = Optional.of(own);

    assertThat(nextBlock().timestamp()).isEqualTo(own.timestamp().getEpochSecond());
    assertThat(nextBlock().randomness()).isEqualTo(head.hash());

    var next = blocks.after(head.ref(), head.timestamp(), clock.instant());
    rollup.client().adopt(((BuildResult.Built) rollup.client().build(next, List.of())).payload());

    assertThat(nextBlock().parent().number()).isEqualTo(next.number());
    assertThat(nextBlock().randomness()).isNotEqualTo(head.hash());
  }

  @Test
  void behindOpNodeItWaitsForTheAttributesAndVotesEndEarlier() {
    var head = rollup.client().head();
    var before = rollup.client().block(new BlockNumber(0)).orElseThrow();
    var op = Optional.of(new OpAttributes(Bytes.EMPTY, List.of(), false));
    var due = head.timestamp().plusSeconds(2);
    var job = new BlockAttributes(head.ref(), due, rollup.mailbox(), head.hash(), op);
    planned =
        Optional.of(
            new BlockAttributes(before.ref(), head.timestamp(), rollup.mailbox(), Hash32.ZERO, op));
    var settings =
        Map.of(
            "coordinator-key",
            "07".repeat(32),
            "mailbox",
            rollup.mailbox(),
            "engine",
            "http://127.0.0.1:1",
            "jwt-secret-file",
            "unread",
            "op-stack.op-node",
            "http://127.0.0.1:1",
            "op-stack.port",
            1);
    var properties =
        new Binder(new MapConfigurationPropertySource(settings))
            .bindOrCreate("", SequencerProperties.class);
    var coordinator = new CoordinatorAccount(properties, rollup.chain());
    rollup
        .client()
        .read("anvil_setBalance", coordinator.address().toString(), "0xffffffffffffffff");
    var clients = new PublicClient(rollup.client(), Optional.empty());
    Consumer<Duration> pause = _ -> planned = Optional.of(job);
    var method =
        new SimulateLegRpcMethod(
            clients,
            coordinator,
            () -> LegPolicy.DEFAULT,
            blocks,
            () -> planned,
            _ -> false,
            clock,
            pause);

    var block = SimulationJson.block(method.nextBlock(rollup.client()));

    assertThat(block.randomness()).isEqualTo(job.randomness());
    assertThat(block.dueIn()).hasSeconds(2);
    assertThat(block.votesFor()).hasMillis(1_550);
  }

  @Test
  void aBlockThatTakesNoXtHasNoVotingTime() {
    var open = nextBlock();
    closed.add(open.number());

    assertThat(open.votesFor()).isPositive();
    assertThat(nextBlock().votesFor()).isZero();
    assertThat(nextBlock().dueIn()).isEqualTo(open.dueIn());
  }

  @Test
  void aBundlesRoundWaitsForTheBlockOnlyIfNoVoteCouldComeInTime() {
    clock.advance(Duration.ofMillis(700));

    assertThat(run(bundle(16)).orElseThrow()).hasSize(16);
    assertThat(pauses).isEmpty();

    clock.advance(Duration.ofMillis(150));

    assertThat(run(bundle(16))).isPresent();
    assertThat(pauses).singleElement().matches(pause -> pause.toMillis() > 150);
  }

  @Test
  void refusesABundlesRoundWhoseGasLimitsExceedABlock() {
    var fitting = (int) (rollup.client().head().gasLimit() / 1_000_000);

    assertThat(run(bundle(fitting))).isPresent();
    assertThat(run(bundle(fitting + 1))).isEmpty();
  }

  @Test
  void theQueueBelievesNeitherALongWaitNorAResponseForOtherLegs() {
    var json = SimulationJson.write(nextBlock()).withObject("");
    var block = SimulationJson.block(json.put("dueIn", "PT1H").put("votesFor", "PT-1S"));
    var response = methodOn(rollup.client()).response(bundle(2));

    assertThat(block.dueIn()).hasSeconds(12);
    assertThat(block.votesFor()).isZero();
    assertThatThrownBy(() -> SimulationJson.bundleResponse(response, bundle(3)))
        .hasMessageContaining("do not fit");
    response.withObject("/legs/0/transactions/0").put("returnData", "0x01");
    assertThatThrownBy(() -> SimulationJson.bundleResponse(response, bundle(2)))
        .hasMessageContaining("no return data");
  }

  /** Each leg has a gas limit of one million. */
  private BundleRound bundle(int size) {
    var leg =
        new BundleRound.SignedLeg(new XtId(Hash32.ZERO), new TreeSet<>(), List.of(), payment());
    return new BundleRound(rollup.chain(), nextBlock(), List.of(), Collections.nCopies(size, leg));
  }

  private Optional<List<SimulatedLeg>> run(BundleRound round) {
    var received = SimulationJson.bundleRound(SimulationJson.write(round));
    return SimulationJson.bundleResponse(methodOn(rollup.client()).response(received), round);
  }

  private SimulationResult simulate(ExecutionClient client) {
    return SimulationJson.response(methodOn(client).response(request(nextBlock(), payment())))
        .result();
  }

  private AnnouncedBlock nextBlock() {
    return SimulationJson.block(methodOn(rollup.client()).nextBlock(rollup.client()));
  }

  private SimulateLegRpcMethod methodOn(ExecutionClient client) {
    var clients = new PublicClient(client, Optional.empty());
    return new SimulateLegRpcMethod(
        clients,
        rollup.coordinator(),
        () -> LegPolicy.DEFAULT,
        blocks,
        () -> planned,
        closed::contains,
        clock,
        pauses::add);
  }

  private List<Bytes> payment() {
    return List.of(rollup.leg(TestRollup.ALICE, TestRollup.BOB.address(), Bytes.EMPTY).raw());
  }

  private SimulateLegRequest request(AnnouncedBlock block, List<Bytes> leg) {
    var round = new Round(rollup.chain(), new TreeSet<>(), List.of(), false);
    return SimulateLegRequest.signed(round, block, leg);
  }
}
