package network.superblock.acceptance;

import static java.math.BigInteger.ZERO;
import static network.superblock.acceptance.RollupView.CONTRACTS;
import static network.superblock.acceptance.RollupView.quantity;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static network.superblock.acceptance.TestDevnet.eventsOf;
import static network.superblock.protocol.queue.StatusName.FINALIZED;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.superblock.api.block.BlockReport.Finality;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.TokenContract;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;

/**
 * Ten cross-rollup transactions between 200 local ones: each ends where it should, nothing is lost.
 */
@Timeout(240)
@WholeNetwork
@TestInstance(Lifecycle.PER_CLASS)
class ManyAtOnceIT {

  private static final List<Demo> FROM_A_TO_B =
      List.of(Demo.PINGPONG, Demo.BRIDGE, Demo.BRIDGE_NO_FUNDS, Demo.RELAY, Demo.BRIDGE);
  private static final List<Demo> FROM_B_TO_A =
      List.of(Demo.PINGPONG, Demo.BRIDGE, Demo.UNREAD_WRITE, Demo.RELAY, Demo.BRIDGE);

  private static final int XTS = FROM_A_TO_B.size() + FROM_B_TO_A.size();
  private static final int PAYERS = 4;
  private static final int PAYMENTS_EACH = 25;
  private static final int PAYMENTS_PER_XT = PAYERS * PAYMENTS_EACH / XTS;

  private final TestDevnet network;
  private final List<SentXt> sentXts = new ArrayList<>();
  private final List<Payments> payments;
  private final List<List<Long>> noncesBefore;
  private final int superblocksBefore;
  private List<Heads> heads = List.of();

  ManyAtOnceIT(TestDevnet network) {
    this.network = network;
    this.superblocksBefore = Heads.after(network).size() - 1;
    this.noncesBefore = nonces();
    var payers = IntStream.range(XTS, XTS + PAYERS).mapToObj(Accounts::user).toList();
    this.payments =
        network.bothRollups().stream()
            .map(rollup -> Payments.sign(rollup, payers, PAYMENTS_EACH))
            .toList();
  }

  @BeforeAll
  void sendAll() {
    for (var demo : FROM_A_TO_B) {
      sendNext(() -> network.send(demo, user(sentXts.size())));
    }
    for (var demo : FROM_B_TO_A) {
      sendNext(() -> network.sendBack(demo, user(sentXts.size())));
    }
    sentXts.forEach(SentXt::end);
    payments.forEach(Payments::awaitBlocks);
    heads = Heads.after(network);
  }

  private void sendNext(Supplier<SentXt> xt) {
    var sent = sentXts.size() * PAYMENTS_PER_XT;
    sentXts.add(xt.get());
    for (var each : payments) {
      each.send(sent, sent + PAYMENTS_PER_XT);
    }
  }

  @Test
  void everyXtEndsWhereItShould() {
    assertThat(sentXts).hasSize(XTS);
    for (var sentXt : sentXts) {
      var report = sentXt.end();
      assertThat(report.status()).as("%s %s", sentXt.demo(), report).isEqualTo(sentXt.demo().end());
      for (var rollup : network.bothRollups()) {
        assertThat(sentXt.transactionsOn(rollup.chain()))
            .isNotEmpty()
            .allMatch(leg -> rollup.receipt(leg).isPresent() == commits(sentXt));
      }
    }
  }

  @Test
  void everyLocalTransactionIsInABlockOfASuperblock() {
    for (var each : payments) {
      var rollup = each.rollup();
      assertThat(each.signed())
          .hasSize(PAYERS * PAYMENTS_EACH)
          .doesNotHaveDuplicates()
          .allMatch(payment -> isOk(rollup, payment));
      for (var number : rollup.blocksOf(each.signed())) {
        // The block store may hear of the superblock later than the queue.
        var stored =
            Await.within(LIMIT)
                .until(
                    () -> network.storedBlock(rollup.chain(), number),
                    block -> block.finality() != Finality.ACCEPTED);
        assertThat(stored.hash()).hasToString(rollup.block(number).get("hash").asString());
        assertThat(stored.finality()).isIn(Finality.INCLUDED, Finality.FINALIZED);
      }
    }
  }

  private static boolean isOk(RollupView rollup, Bytes transaction) {
    return rollup.receipt(transaction).orElseThrow().succeeded();
  }

  @Test
  void noncesCountWhatWasIncludedAndNothingElse() {
    var after = nonces();
    for (var i = 0; i < XTS; i++) {
      var xt = sentXts.get(i);
      assertThat(used(i, after))
          .containsExactly(
              commits(xt) ? xt.transactionsOn(A).size() : 0L,
              commits(xt) ? xt.transactionsOn(B).size() : 0L);
    }
    for (var i = XTS; i < XTS + PAYERS; i++) {
      assertThat(used(i, after)).containsOnly((long) PAYMENTS_EACH);
    }
  }

  @Test
  void tokensConserveOverTheChainsInEverySuperblock() {
    var holders = new TreeSet<>(Accounts.users());
    holders.add(Accounts.owner().address());
    holders.add(BridgeContract.address(CONTRACTS.mailbox()));
    network.devnet().chains().reserves().forEach(reserve -> holders.add(reserve.address()));
    // Earlier tests on the shared network may have sold tokens to pools and reserves.
    for (var rollup : network.bothRollups()) {
      holders.addAll(rollup.tokenRecipients(heads.getLast().of(rollup.chain())));
    }
    var expected = supply(heads.get(superblocksBefore));
    for (var n = superblocksBefore; n < heads.size(); n++) {
      var head = heads.get(n);
      assertThat(supply(head)).as("supply after superblock %d", n).isEqualTo(expected);
      var held = ZERO;
      for (var rollup : network.bothRollups()) {
        for (var holder : holders) {
          held = held.add(rollup.tokens(holder, head.of(rollup.chain())));
        }
      }
      assertThat(held).as("balances after superblock %d", n).isEqualTo(expected);
    }
  }

  @Test
  void etherConservesButForTheBaseFeeThatIsBurnt() {
    for (var rollup : network.bothRollups()) {
      var from = heads.get(superblocksBefore).of(rollup.chain());
      var to = heads.getLast().of(rollup.chain());
      var burnt = ZERO;
      for (var n = from + 1; n <= to; n++) {
        var block = rollup.block(n);
        var used = quantity(block.get("gasUsed"));
        burnt = burnt.add(quantity(block.get("baseFeePerGas")).multiply(used));
      }
      assertThat(burnt).isPositive();
      assertThat(rollup.allEther(from).subtract(rollup.allEther(to))).isEqualTo(burnt);
    }
  }

  @Test
  void theMailboxesAgreeInEverySuperblock() {
    for (var head : heads.subList(superblocksBefore, heads.size())) {
      assertThat(outbox(head, A, B)).isEqualTo(inbox(head, A, B));
      assertThat(outbox(head, B, A)).isEqualTo(inbox(head, B, A));
    }
    assertThat(outbox(heads.getLast(), A, B))
        .isNotEqualTo(outbox(heads.get(superblocksBefore), A, B));
  }

  @Test
  void theSlotTopicDecidesOnceOnEachInstance() {
    var relay = SlotTopicRelay.read(network.devnet().endpoints().kafka());
    var decided = relay.decided().stream().map(Decided::instance).toList();
    assertThat(decided).doesNotHaveDuplicates();
    var closed = relay.closed().stream().map(SlotClosed::slot).collect(Collectors.toSet());
    var started = relay.started().stream().map(StartSc::instance).toList();
    assertThat(started.stream().filter(xt -> closed.contains(xt.slot())))
        .containsExactlyElementsOf(
            decided.stream().filter(xt -> closed.contains(xt.slot())).sorted().toList());
    // An xT that fails its solo simulation never reaches the publisher.
    var ran = sentXts.stream().filter(xt -> commits(xt) || eventsOf(xt.end()).contains("STARTED"));
    assertThat(relay.decided())
        .flatMap(Decided::xts)
        .containsAll(ran.map(sentXt -> sentXt.request().id()).toList());
  }

  private BigInteger supply(Heads head) {
    var supply = ZERO;
    for (var rollup : network.bothRollups()) {
      var call = TokenContract.totalSupply();
      supply = supply.add(rollup.read(CONTRACTS.token(), call, head.of(rollup.chain())));
    }
    return supply;
  }

  private Object outbox(Heads head, ChainId from, ChainId to) {
    return network
        .rollup(from)
        .read(CONTRACTS.mailbox(), MailboxContract.outboxRoot(to), head.of(from));
  }

  private Object inbox(Heads head, ChainId from, ChainId to) {
    return network
        .rollup(to)
        .read(CONTRACTS.mailbox(), MailboxContract.inboxRoot(from), head.of(to));
  }

  /** Of every user on A and on B. */
  private List<List<Long>> nonces() {
    return IntStream.range(0, XTS + PAYERS)
        .mapToObj(
            i -> network.bothRollups().stream().map(rollup -> rollup.minedNonce(user(i))).toList())
        .toList();
  }

  private List<Long> used(int user, List<List<Long>> after) {
    return IntStream.range(0, 2)
        .mapToObj(i -> after.get(user).get(i) - noncesBefore.get(user).get(i))
        .toList();
  }

  private static boolean commits(SentXt sentXt) {
    return sentXt.demo().end() == FINALIZED;
  }

  private static DevKey user(int index) {
    return Accounts.user(index);
  }
}
