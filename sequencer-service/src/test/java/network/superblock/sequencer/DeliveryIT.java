package network.superblock.sequencer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.sequencer.PingPongXts.PEER;
import static network.superblock.sequencer.TestRollup.ALICE;
import static network.superblock.sequencer.TestRollup.BOB;
import static network.superblock.sequencer.TestRollup.COORDINATOR;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.contracts.RelayContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.scp.SimulationResult.Succeeded;
import network.superblock.sequencer.building.BlockBuilder;
import network.superblock.sequencer.building.CoordinatorAccount;
import network.superblock.sequencer.building.TrialRunner;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.Leg;
import network.superblock.sequencer.domain.client.TopXt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** Delivers hostile messages through a real client, and checks who pays for them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("acceptance")
class DeliveryIT {

  private static final Wei GWEI = Wei.of(1_000_000_000);
  private static final Wei GENEROUS = GWEI.times(100);
  private static final Bytes LABEL = Bytes.of("M".getBytes(UTF_8));

  private TestRollup rollup;

  TestRollup newRollup() {
    return TestRollup.onAnvil(71_301, InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z")));
  }

  @BeforeAll
  void start() {
    rollup = newRollup();
  }

  @AfterAll
  void stop() {
    rollup.close();
  }

  @Test
  void aSmallXtSucceedsAfterTheLargestAndAfterTheMostMessages() {
    var most = InboxLimits.MAX_MESSAGES;
    for (var large :
        List.of(
            inbox(1, 2_048),
            inbox(1, InboxLimits.MAX_BYTES - 1),
            inbox(most, InboxLimits.MAX_BYTES / most - 2))) {
      assertThat(InboxLimits.allow(large)).isTrue();
      commit(reading(ALICE, large, GENEROUS));
      commit(reading(BOB, inbox(1, 5), GENEROUS));
    }
  }

  @Test
  void aLegThatReadsAMessageTwiceFailsAndTheRefusalNamesItsTransaction() {
    var inbox = inbox(1, 96);
    var label = inbox.getFirst().header().label();
    var xt = xt(ALICE, inbox, List.of(label, label), GENEROUS);

    var refusal = refusalOf(trial(runner(COORDINATOR, true), xt));

    assertThat(refusal.cause()).isEqualTo(Cause.EXECUTION_FAILED);
    assertThat(refusal.detail()).contains("MessageAlreadyRead(key: 0x");
    assertThat(refusal.revertData().size()).isEqualTo(4 + 32);
    assertThat(refusal.transaction())
        .contains(
            new VoteRefusal.LegTransaction(0, Keccak256.hash(xt.leg().transactions().getFirst())));
  }

  @Test
  void theCoordinatorLosesNothingOnLegsThatPayTheMissingAmount() {
    for (var size : List.of(16_384, 4_096, 1_024, 0)) {
      var inbox = inbox(size == 0 ? 0 : 1, size);
      var builder = runner(COORDINATOR, true);
      var free = refusalOf(trial(builder, reading(ALICE, inbox, Wei.ZERO)));
      var oneWei = refusalOf(trial(builder, reading(ALICE, inbox, Wei.of(1))));
      assertThat(free.cause()).isEqualTo(Cause.TIPS_TOO_LOW);
      var gasUsed = free.missingTip().amount().subtract(oneWei.missingTip().amount());
      var justShort = new Wei(free.missingTip().amount().subtract(BigInteger.ONE).divide(gasUsed));
      assertThat(refusalOf(trial(builder, reading(ALICE, inbox, justShort))).cause())
          .isEqualTo(Cause.TIPS_TOO_LOW);

      var before = balanceOf(COORDINATOR.address());
      commit(reading(ALICE, inbox, justShort.plus(Wei.of(1))));

      assertThat(balanceOf(COORDINATOR.address()).subtract(before))
          .isBetween(BigInteger.ZERO, free.missingTip().amount().divide(BigInteger.TEN));
    }
  }

  @Test
  void aGenerousXtDoesNotPayForItsNeighbourInABundle() {
    var stingy = reading(BOB, inbox(1, 5), Wei.ZERO);
    var builder = runner(COORDINATOR, true);
    var alone = refusalOf(trial(builder, stingy));

    var results = trial(builder, reading(ALICE, inbox(1, 5), GENEROUS), stingy).results();

    assertThat(results.getFirst()).isInstanceOf(Succeeded.class);
    assertThat(results.getLast())
        .isInstanceOfSatisfying(
            SimulationResult.Failed.class,
            failed -> assertThat(failed.refusal().missingTip()).isEqualTo(alone.missingTip()));
  }

  @Test
  void anOperatorCanDeliverWithoutTips() {
    var built = trial(runner(COORDINATOR, false), reading(ALICE, inbox(1, 4_096), Wei.ZERO));

    assertThat(built.results()).singleElement().isInstanceOf(Succeeded.class);
  }

  @Test
  void aRefusalNamesTheTransactionThatTheClientDoesNotTake() {
    var unaffordable = reading(ALICE, inbox(1, 5), Wei.of(Long.MAX_VALUE).times(1_000_000));

    assertThat(respond(runner(COORDINATOR, true), unaffordable))
        .isInstanceOfSatisfying(
            CommandResponse.TopRefused.class,
            refused -> assertThat(refused.refusal().transaction()).isPresent());
  }

  @Test
  void aFailedBeginIsTheRollupsFault() {
    var refusal = refusalOf(trial(runner(BOB, true), reading(ALICE, inbox(1, 5), GENEROUS)));

    assertThat(refusal.cause()).isEqualTo(Cause.MAILBOX_FAILED);
    assertThat(refusal.isTransient()).isTrue();
    assertThat(refusal.detail()).contains("NotCoordinator");
  }

  private TrialRunner runner(SigningKey coordinator, boolean requireTips) {
    var settings =
        Map.of(
            "coordinator-key", coordinator.exportHex(),
            "mailbox", rollup.mailbox(),
            "require-tips", requireTips);
    var properties =
        new Binder(new MapConfigurationPropertySource(settings))
            .bindOrCreate("", SequencerProperties.class);
    var account = new CoordinatorAccount(properties, rollup.chain());
    var builder = new BlockBuilder(rollup.client(), account);
    return new TrialRunner(
        builder, rollup.client(), account, properties::policy, InstantSource.fixed(Instant.EPOCH));
  }

  private CommandResponse.Built trial(TrialRunner runner, TopXt... top) {
    var response = respond(runner, top);
    assertThat(response).isInstanceOf(CommandResponse.Built.class);
    return (CommandResponse.Built) response;
  }

  private CommandResponse respond(TrialRunner runner, TopXt... top) {
    var head = rollup.client().head();
    var next =
        BlockAttributes.after(head.ref(), head.timestamp().plusSeconds(1), COORDINATOR.address());
    return runner.run(
        new ClientCommand.Build(next, List.of(top), new ClientCommand.Pool.Empty()), () -> true);
  }

  private void commit(TopXt xt) {
    var builder = new BlockBuilder(rollup.client(), rollup.coordinator());
    var built = trial(runner(COORDINATOR, true), xt);
    assertThat(built.results()).singleElement().isInstanceOf(Succeeded.class);
    var block = built.block();
    builder.run(
        new ClientCommand.Adopt(
            new L2Block(
                new Slot(1),
                rollup.chain(),
                block.ref().number(),
                block.ref().hash(),
                block.parentHash(),
                List.of(xt.leg().xt()),
                block.rlp(),
                block.requests(),
                block.evidence())));
    assertThat(rollup.holds(block.ref())).isTrue();
  }

  private static VoteRefusal refusalOf(CommandResponse.Built built) {
    assertThat(built.results()).singleElement().isInstanceOf(SimulationResult.Failed.class);
    return ((SimulationResult.Failed) built.results().getFirst()).refusal();
  }

  private TopXt reading(SigningKey user, List<MailboxMessage> inbox, Wei tip) {
    return xt(user, inbox, inbox.stream().map(message -> message.header().label()).toList(), tip);
  }

  private TopXt xt(SigningKey user, List<MailboxMessage> inbox, List<Bytes> labels, Wei tip) {
    var nonce =
        rollup.client().read("eth_getTransactionCount", user.address().toString(), "latest");
    var input = RelayContract.receiveAll(PEER, rollup.relay(), Hash32.ZERO, labels);
    var call =
        Transaction.call(
            Hex.quantity(nonce), LegBudget.GAS_LIMITS, tip.plus(GWEI), tip, rollup.relay(), input);
    var signed = SignedTransaction.sign(call, user, rollup.chain());
    var instance = new InstanceId(new Slot(1), new SequenceNumber(0));
    var peers = new TreeSet<>(Set.of(PEER));
    return new TopXt(
        new Leg(instance, new XtId(signed.hash()), rollup.chain(), peers, List.of(signed.raw())),
        inbox);
  }

  private List<MailboxMessage> inbox(int count, int size) {
    var relay = rollup.relay();
    return IntStream.range(0, count)
        .mapToObj(i -> i == 0 ? LABEL : LABEL.concat(Bytes.of((byte) i)))
        .map(label -> new MailboxHeader(PEER, rollup.chain(), relay, relay, Hash32.ZERO, label))
        .map(header -> new MailboxMessage(header, Bytes.fromHex("ff".repeat(size))))
        .toList();
  }

  private BigInteger balanceOf(Address account) {
    var balance = rollup.client().read("eth_getBalance", account.toString(), "latest");
    return new BigInteger(balance.asString().substring(2), 16);
  }
}
