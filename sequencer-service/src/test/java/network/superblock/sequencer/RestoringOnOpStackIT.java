package network.superblock.sequencer;

import static network.superblock.sequencer.TestRollup.ALICE;
import static network.superblock.sequencer.TestRollup.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.building.BlockBuilder;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.ClientCommand.ReadBlock;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;
import network.superblock.sequencer.domain.client.ClientCommand.Trace;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.CommandResponse.BlockRead;
import network.superblock.sequencer.domain.client.CommandResponse.Built;
import network.superblock.sequencer.domain.client.CommandResponse.Traced;
import network.superblock.sequencer.domain.client.CommandResponse.Unrepeatable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** A real client repeats, traces and reads blocks with xTs. Each block has a deposit that fails. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("acceptance")
class RestoringOnOpStackIT {

  private TestRollup rollup;
  private TestLegs legs;
  private BlockBuilder builder;

  @BeforeAll
  void startClient() {
    rollup = TestRollup.onOpStack(71_275);
    legs = new TestLegs(rollup);
    builder = new BlockBuilder(rollup.client(), rollup.coordinator());
  }

  @AfterAll
  void stopClient() {
    rollup.close();
  }

  @Test
  void restoresAnXtAndItsMempoolSectionInALaterBlockWithTheSameRoots()
      throws MalformedRlpException {
    var leg = legs.sign(ALICE, legs.program().write(1).read(2));
    var missing = (SimulationResult.MissingMessage) legs.trial(leg, List.of());
    var local = legs.sign(BOB, legs.program());
    var lost =
        build(List.of(leg), List.of(new MailboxMessage(missing.header(), Bytes.EMPTY)), local);
    seal(build(List.of(), List.of(), List.of()).block());

    var again = ((Built) restore(lost, lost.includedXts())).block();

    assertThat(again.ref().number()).isEqualTo(lost.number().next());
    assertThat(EthereumBlock.decode(again.rlp()).transactions())
        .containsAll(leg)
        .endsWith(local.getFirst());
    assertThat(rootsOf(again.evidence()))
        .isEqualTo(rootsOf(lost.evidence()))
        .hasSize(2)
        .doesNotContain(Hash32.ZERO);

    seal(again.rlp());
    assertThat(builder.run(new ReadBlock(again.ref().number())))
        .isEqualTo(new BlockRead(again, lost.includedXts()));
  }

  /**
   * The client's head is still the lost block, so op-reth gives neither receipts nor proofs for the
   * new one.
   */
  @Test
  void restoresAnXtAtItsOwnHeightAfterARewind() throws MalformedRlpException {
    var parent = rollup.client().head();
    var lost = build(List.of(legs.sign(ALICE, legs.program().write(7))), List.of(), List.of());
    seal(lost.block());
    var attributes = rollup.opNode().planAfter(parent);

    var again = (Built) builder.run(new Repeat(attributes, lost, lost.includedXts(), List.of()));

    seal(again.block().rlp());
    var read = (BlockRead) builder.run(new ReadBlock(lost.number()));
    assertThat(read.block().ref()).isEqualTo(again.block().ref()).isNotEqualTo(lost.ref());
    assertThat(read.xts()).isEqualTo(lost.includedXts());
    assertThat(rootsOf(read.block().evidence())).isEqualTo(rootsOf(lost.evidence()));
  }

  @Test
  void leavesTheCoordinatorsKeyOutOfAnOldMempoolSection() throws MalformedRlpException {
    var thief = new KeyThief(rollup);
    var honest = legs.sign(ALICE, legs.program());
    var stolen = new ArrayList<>(thief.theft());
    stolen.add(thief.delegationBy(BOB));
    var unchecked =
        build(List.of(), List.of(), Stream.concat(stolen.stream(), honest.stream()).toList());
    assertThat(EthereumBlock.decode(unchecked.block()).transactions()).containsAll(stolen);

    var again = ((Built) restore(unchecked, List.of())).block();

    assertThat(EthereumBlock.decode(again.rlp()).transactions())
        .containsAll(honest)
        .doesNotContainAnyElementsOf(stolen);
  }

  @Test
  void repeatsNoTransactionThatNamesTheInteropInbox() throws MalformedRlpException {
    var honest = legs.sign(ALICE, legs.program()).getFirst();
    var interop = legs.namingTheInteropInbox(BOB);
    var lost = build(List.of(), List.of(), List.of(interop, honest));
    assertThat(EthereumBlock.decode(lost.block()).transactions()).contains(interop);

    var again = ((Built) restore(lost, List.of())).block();

    assertThat(EthereumBlock.decode(again.rlp()).transactions())
        .contains(honest)
        .doesNotContain(interop);
  }

  @Test
  void theCoordinatorsPriceCoversItsL1FeesAndIsCloseToThem() throws MalformedRlpException {
    var random = new Random(1);
    IntFunction<Bytes> noise =
        size -> {
          var bytes = new byte[size];
          random.nextBytes(bytes);
          return Bytes.of(bytes);
        };
    for (var count : List.of(0, 1, 8)) {
      var inbox =
          Stream.generate(() ->
                  new MailboxMessage(
                      new MailboxHeader(
                          PingPongXts.PEER,
                          rollup.chain(),
                          new Address(noise.apply(20)),
                          new Address(noise.apply(20)),
                          new Hash32(noise.apply(32)),
                          noise.apply(5)),
                      noise.apply(120)))
              .limit(count)
              .toList();
      var prices = legs.announce().l1Fees();
      var block = build(List.of(legs.sign(ALICE, legs.program())), inbox, List.of());
      seal(block.block());

      var paid =
          rollup
              .client()
              .read("eth_getBlockReceipts", block.hash().toString())
              .valueStream()
              .filter(it -> Hex.address(it.get("from")).equals(TestRollup.COORDINATOR.address()))
              .mapToLong(it -> Hex.quantity(it.get("l1Fee")))
              .sum();
      var price =
          CoordinatorCost.of(
              1, inbox, Wei.ZERO, new L1Fees(prices.perMillionBytes(), Wei.ZERO, Wei.ZERO));
      assertThat(price.amount().longValueExact())
          .as("%d messages", count)
          .isBetween(paid, paid * 4 / 3);
    }
  }

  @Test
  void leavesOutAnOldMempoolSectionThatHasBecomeSlow() throws MalformedRlpException {
    var leg = legs.sign(ALICE, legs.program().write(6));
    // This code burns its gas on ecrecover in every block but the next one.
    var code =
        "4363%08x1415600c57005b601b602052600160405260016060525b5f5f60805f60015afa50601c56"
            .formatted(rollup.client().head().number().next().value());
    var nonce =
        Hex.quantity(
            rollup.client().read("eth_getTransactionCount", BOB.address().toString(), "latest"));
    var lowGas = legs.sign(BOB, nonce, 100_000, TestLegs.FEE, legs.program());
    // A fast machine burns one block's gas within the dry run's limit, but not that of eight.
    var pool = new ArrayList<>(List.of(lowGas));
    for (var i = 1; i <= 8; i++) {
      pool.add(legs.sign(BOB, nonce + i, 45_000_000, TestLegs.FEE, legs.program().add(code)));
    }
    var lost = build(List.of(leg), List.of(), pool);
    assertThat(EthereumBlock.decode(lost.block()).transactions())
        .endsWith(pool.toArray(Bytes[]::new));
    seal(build(List.of(), List.of(), List.of()).block());

    var again = ((Built) restore(lost, lost.includedXts())).block();

    assertThat(EthereumBlock.decode(again.rlp()).transactions()).containsAll(leg).endsWith(lowGas);
  }

  @Test
  void namesALegThatSucceedsOnlyInItsOwnBlockAndRestoresTheOther() throws MalformedRlpException {
    var onlyNow = onlyInNextBlock(legs.program());
    var lost =
        build(
            List.of(legs.sign(ALICE, onlyNow), legs.sign(BOB, legs.program().write(3))),
            List.of(),
            List.of());
    seal(build(List.of(), List.of(), List.of()).block());

    assertUnrepeatable(restore(lost, lost.includedXts()), lost, "fails now");
    assertThat(restore(lost, lost.includedXts().subList(1, 2))).isInstanceOf(Built.class);
  }

  @Test
  void namesALegWhoseMessagesChange() throws MalformedRlpException {
    // The inner program writes, and reverts unless the block's number is the first one.
    var inner = legs.program().write(4);
    var lost =
        build(
            List.of(legs.sign(ALICE, legs.program().inner(onlyInNextBlock(inner)))),
            List.of(),
            List.of());
    seal(build(List.of(), List.of(), List.of()).block());

    assertUnrepeatable(
        restore(lost, lost.includedXts()), lost, "different messages now (0, at first 1)");
  }

  @Test
  void tracesTheTopOfABlock() throws MalformedRlpException {
    var leg = legs.sign(ALICE, legs.program().write(5));
    var candidate = build(List.of(leg), List.of(), List.of());

    var traced = ((Traced) builder.run(new Trace(candidate))).transactions();
    assertThat(traced).hasSize(2).allMatch(it -> it.xt().equals(Optional.of(TestLegs.idOf(leg))));
    assertThat(traced.getLast().sender()).isEqualTo(ALICE.address());
  }

  /** Adds a read of return data, which fails in a later block because its length is not zero. */
  private InitCode onlyInNextBlock(InitCode program) {
    var number = rollup.client().head().number().next().value();
    return program.add("4363%08x035f5f3e".formatted(number));
  }

  private static void assertUnrepeatable(CommandResponse response, L2Block first, String detail) {
    assertThat(response)
        .isInstanceOfSatisfying(
            Unrepeatable.class,
            it -> {
              assertThat(it.xt()).isEqualTo(first.includedXts().getFirst());
              assertThat(it.detail()).contains(detail);
            });
  }

  private CommandResponse restore(L2Block lost, List<XtId> xts) {
    return builder.run(new Repeat(legs.next(), lost, xts, List.of()));
  }

  private L2Block build(List<List<Bytes>> top, List<MailboxMessage> inbox, List<Bytes> pool) {
    return build(legs.command(top, inbox), pool);
  }

  private L2Block build(Build trial, List<Bytes> pool) {
    var built =
        ((Built) builder.run(new Build(trial.attributes(), trial.top(), new Pool.Listed(pool))))
            .block();
    var xts = trial.top().stream().map(xt -> xt.leg().xt()).toList();
    return new L2Block(
        new Slot(1),
        rollup.chain(),
        built.ref().number(),
        built.ref().hash(),
        built.parentHash(),
        xts,
        built.rlp(),
        built.requests(),
        built.evidence());
  }

  private void seal(Bytes block) throws MalformedRlpException {
    rollup.opNode().seal(new Payload(EthereumBlock.decode(block), List.of()));
  }

  private static List<Hash32> rootsOf(BlockEvidence evidence) {
    return evidence.mailboxSlots().stream()
        .filter(it -> !it.slot().equals(MailboxLayout.BEGINS))
        .map(BlockEvidence.StorageProof::value)
        .toList();
  }
}
