package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static network.superblock.acceptance.TestDevnet.superblockOf;
import static network.superblock.protocol.queue.StatusName.FINALIZED;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.api.block.BlockReport;
import network.superblock.api.block.CopiedRecord;
import network.superblock.api.slot.InstanceReport;
import network.superblock.api.slot.RollupReport;
import network.superblock.api.superblock.SuperblockSummary;
import network.superblock.api.xt.LegCalls;
import network.superblock.api.xt.StatusResponse;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtReport;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.BlockApi;
import network.superblock.client.GatewayApi;
import network.superblock.client.SlotApi;
import network.superblock.client.SuperblockApi;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtApi;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.TokenContract;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Address;
import network.superblock.testkit.ProblemAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.http.codec.ServerSentEvent;

/**
 * Reads the real services through the console with the Java client, which fails if a response lacks
 * a field of its record. {@link JavaClientCoverageTest} checks that no read is left out.
 */
@Timeout(300)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
class JavaClientIT {

  private final TestDevnet network;
  private final DevKey user;
  private final SuperblockClient client;

  JavaClientIT(TestDevnet network) {
    this.network = network;
    this.user = network.newUser();
    this.client = network.console();
  }

  @Test
  void everyCallThatReadsGetsItsRecord() {
    var xt = readsTheQueue(client.xts());
    readsTheSlots(client.slots(), xt);
    readsTheBlocks(client.blocks(), xt);
    readsTheSuperblocks(client.superblocks(), xt);
    readsTheGateway(client.gateway());
    readsASequencer(client.service("sequencer-" + A));
    assertThat(client.relayer().terms().address()).isEqualTo(Accounts.owner().address());
    ProblemAssertions.assertRefused(
        () -> client.relayer().transaction(xt.xtId().hash()), 404, "not-found");
    ProblemAssertions.assertRefused(
        () -> client.relayer().order(xt.xtId().hash()), 404, "not-found");
    assertThat(client.relayer().ordersOf(user.address(), null, null).items()).isEmpty();
    assertThat(client.relayer().events(xt.xtId().hash()).take(1).blockLast(LIMIT))
        .matches(it -> it.data() == null, "is only the stream's greeting");
    assertThat(client.network().rollups()).containsExactly(A, B);
  }

  @Test
  void theHandbooksProgramBridgesEtherWithFewLibraries(@TempDir Path folder) throws Exception {
    var page = "docs/apps/java.md";
    var project = new MavenProject(folder);
    project.write("pom.xml", Handbook.blocks(page, "xml").getFirst());
    project.write("src/main/java/BridgeEther.java", Handbook.blocks(page, "java").getFirst());
    var mailbox = RollupView.CONTRACTS.mailbox();
    var contracts = AppContracts.newest(mailbox);
    var wrapper = contracts.wrapperOf(A, Address.ZERO);
    var far = client.rollup(B);
    var balance = TokenContract.balanceOf(user.address());
    var before = far.codeAt(wrapper).isEmpty() ? BigInteger.ZERO : far.read(wrapper, balance);

    var printed =
        project.run(
            Handbook.blocks(page, "sh").getFirst(),
            Map.of(
                "SUPERBLOCK_URL", client.url(),
                "MAILBOX", mailbox,
                "BRIDGE", contracts.bridge(),
                "KEY", user.privateKey()));

    var after = before.add(BigInteger.TEN.pow(15));
    assertThat(far.read(wrapper, balance)).isEqualTo(after);
    assertThat(printed).contains("You have " + after + " wei");
    assertThat(project.libraries())
        .noneMatch(jar -> jar.matches(".*(netty|webflux|spring-context|rxjava).*"))
        .hasSizeLessThanOrEqualTo(40);
  }

  private XtReport readsTheQueue(XtApi xts) {
    var from = user.address();
    var nonce = network.rollup(A).nextNonce(user);
    var transfer = TokenContract.crosschainTransfer(B, from, BigInteger.ONE);
    var calls =
        UnsignedXt.of(A, UnsignedXt.UnsignedCall.of(from, RollupView.CONTRACTS.token(), transfer));
    var signed = TestDevnet.signerOf(user).sign(calls, network.prepare(calls));
    assertThat(network.simulate(signed).wouldCommit()).isTrue();
    var events = xts.events().cache();
    events.blockFirst(LIMIT);
    var id = client.submit(signed);
    assertThat(
            events.mapNotNull(ServerSentEvent::data).any(it -> it.xtId().equals(id)).block(LIMIT))
        .isTrue();
    assertThat(xts.nonces(A, from, nonce)).containsExactly(nonce);
    client.waitFor(id, FINALIZED, LIMIT);

    assertThat(xts.get(id).transactions()).isEqualTo(XtSubmission.of(signed).transactions());
    assertThat(xts.statuses(id.toString())).containsExactly(new StatusResponse(id, FINALIZED));
    assertThat(xts.calls(id)).extracting(LegCalls::chainId).containsExactly(A, B);
    for (var page :
        List.of(
            xts.list(500, null),
            xts.withStatus(FINALIZED, 500, null),
            xts.ofAccount(from, 1, null),
            xts.ofAccountOn(from, B, 1, null),
            xts.signedBy(from, 1, null),
            xts.between(xts.get(id).queuedAt(), null, from, 1, null),
            xts.inSlot(requireNonNull(xts.get(id).slot()), 500, null),
            xts.withHash(id.hash(), null))) {
      assertThat(page.items()).extracting(XtReport::xtId).contains(id);
    }
    assertThat(xts.admission().paused()).isFalse();
    ProblemAssertions.assertRefused(() -> xts.trace(id), 403, "tracing-disabled");
    return network.reportWithBlocks(id);
  }

  private static void readsTheSlots(SlotApi slots, XtReport xt) {
    var slot = slots.get(requireNonNull(xt.slot()));
    assertThat(slot.instances()).extracting(InstanceReport::sequence).contains(xt.sequence());
    assertThat(slot.closing()).isPresent();
    assertThat(slots.list(null, null).items()).contains(slot);
    assertThat(slots.current().slotDuration()).isEqualTo(TestDevnet.SLOT);
    assertThat(slots.registry().rollups()).extracting(RollupReport::chainId).contains(A, B);
    assertThat(slots.suspendedPairs()).isEmpty();
  }

  private static void readsTheBlocks(BlockApi blocks, XtReport xt) {
    var block = requireNonNull(xt.blocks()).getFirst();
    var hash = block.hash().toString();
    var report = blocks.get(block.chainId(), hash);
    assertThat(report.includedXts()).contains(xt.xtId());
    assertThat(blocks.rlp(block.chainId(), hash)).hasSize(report.size());
    assertThat(blocks.search(hash, null, null).items())
        .extracting(BlockReport::chainId)
        .containsExactly(block.chainId());
    var newest = blocks.list(A, 1, null);
    assertThat(blocks.list(A, 1, newest.next()).items())
        .extracting(BlockReport::hash)
        .containsExactly(newest.items().getFirst().parentHash());
    var oldest = blocks.slotLog().oldest();
    assertThat(blocks.slotRecords(oldest, 1))
        .extracting(CopiedRecord::offset)
        .containsExactly(oldest);
  }

  private static void readsTheSuperblocks(SuperblockApi superblocks, XtReport xt) {
    var name = Long.toString(superblockOf(xt));
    var superblock = superblocks.get(name);
    assertThat(superblock.includedXts()).contains(xt.xtId());
    assertThat(superblocks.list(null, null).items())
        .extracting(SuperblockSummary::hash)
        .contains(superblock.hash());
    assertThat(superblocks.proof(name, A).blocksRoot()).isEqualTo(superblock.blocksRoot());
    assertThat(superblocks.settlement().contract()).isEqualTo(TestDevnet.ON_L1.settlement());
  }

  /** A gateway forgets the commitments of settled blocks, so this waits for that of a new block. */
  private void readsTheGateway(GatewayApi gateway) {
    var next = network.rollup(A).adoptedHeight() + 1;
    var commitment =
        Await.within(LIMIT)
            .until(() -> gateway.commitments(A, next, 1, null).items(), found -> !found.isEmpty())
            .getFirst();
    assertThat(gateway.commitment(A, commitment.hash())).isEqualTo(commitment);
    Await.within(LIMIT)
        .until(
            () -> ProblemAssertions.ifFound(() -> gateway.txList(A, commitment.rawTxListHash())),
            Optional::isPresent);
    assertThat(gateway.head(A).blockNumber()).isPositive();
    Await.within(LIMIT).until(gateway::peers, peers -> !peers.isEmpty());
  }

  private void readsASequencer(SuperblockClient service) {
    var sequencer = service.sequencer();
    assertThat(sequencer.report().head()).isPresent();
    // Only an OP rollup has modes. OpStackIT reads their report with `superblock rollup mode`.
    assertRefused(() -> sequencer.mode(), 404, "not-found");
    var actuator = service.actuator();
    assertThat(actuator.health("readiness").components()).containsKey("l2");
    assertThat(actuator.metric("superblock.sequencer.votes", "ballot:commit").value()).isPositive();
  }
}
