package network.superblock.clients.execution.opstack;

import static network.superblock.clients.execution.TestClient.ALICE;
import static network.superblock.clients.execution.TestClient.BOB;
import static network.superblock.clients.execution.TestClient.CAROL;
import static network.superblock.clients.execution.TestClient.CHAIN;
import static network.superblock.clients.execution.TestClient.DAVE;
import static network.superblock.clients.execution.TestClient.PAUPER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.BuildResult.Cause;
import network.superblock.clients.execution.BuildResult.Refused;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.execution.TestClient;
import network.superblock.clients.execution.geth.GethClient;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.embedded.Port;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.ethereum.trie.OrderedRoot;
import network.superblock.ethereum.trie.PatriciaTrie;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.Footprint;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** The tests share one real client, and each leaves its mempool empty. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("acceptance")
class OpClientIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Address STRANGER = Address.fromHex("ab".repeat(20));
  private static final Bytes INVALID_OPCODE = Bytes.fromHex("fe");

  private final TestOpNode node = TestOpNode.start(CHAIN.value());
  private final OpClient client = node.client();
  private final TestClient users = new TestClient(client, node.chain().client().node(), () -> {});

  @AfterEach
  void mineTheMempool() {
    await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .until(() -> {
          if (pending() > 0) {
            node.seal(built(client.build(planAndWait(), List.of(), _ -> true)));
          }
          return pending() == 0;
        });
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @Test
  void buildsBehindAFailedDepositAndProvesABlockThatItHasNotAdopted() {
    var attributes = node.plan(node.deposit(STRANGER, 100_000, INVALID_OPCODE));
    var top = pay(ALICE);

    var block = built(client.build(attributes, List.of(top)));

    assertThat(block.block().transactions()).hasSize(3).endsWith(top);
    assertThat(block.header().withdrawalsRoot()).isNotEqualTo(PatriciaTrie.EMPTY_ROOT);
    assertThat(block.header().parentBeaconBlockRoot()).isNotEqualTo(Hash32.ZERO);
    assertThat(client.trace(block)).map(CallSummary::failed).containsExactly(false, true, false);
    assertThat(client.execute(block)).isEqualTo(new PayloadStatus.Valid());
    assertThat(OrderedRoot.of(client.receipts(block))).isEqualTo(block.header().receiptsRoot());
    assertThat(client.head().ref()).isEqualTo(attributes.parent());
    node.seal(block);
    assertThat(client.payload(attributes.number())).contains(block);
  }

  @Test
  void writesAStoredBlockAsTheClientItselfDoes() {
    var own = node.getPayload(node.jobOf(node.plan()));

    var written = OpJson.envelope(OpJson.payload(own));

    assertThat(written.propertyNames()).containsExactlyInAnyOrderElementsOf(own.propertyNames());
    own.withObject("/executionPayload").remove("slotNumber");
    assertThat(written).isEqualTo(own);
  }

  @Test
  void namesARefusedSenderAndLeavesTheEngineUsable() {
    var attributes = node.plan();
    var early = TestClient.sign(BOB, 9_999, Optional.of(STRANGER), Bytes.EMPTY, 1, 21_000).raw();

    assertRefused(client.build(attributes, List.of(pay(ALICE), early)), Cause.NONCE_TOO_HIGH, BOB);
    assertRefused(client.build(attributes, List.of(pay(PAUPER))), Cause.UNFUNDED, PAUPER);
    assertRefused(client.build(attributes, List.of(early), _ -> true), Cause.NONCE_TOO_HIGH, BOB);
    node.seal(built(client.build(attributes, List.of(pay(ALICE)))));
  }

  @Test
  void fillsTheBlockBehindATopAndLeavesOutWhatTheTopHasMadeInvalid() {
    var top = users.pay(ALICE, BOB.address()).raw();
    var rival = pay(ALICE);
    var withheld = pay(BOB);
    var wanted = pay(CAROL);
    submit(rival, withheld, wanted);

    var block =
        eventually(
            wanted,
            () -> client.build(node.plan(), List.of(top), each -> !each.raw().equals(withheld)));

    assertThat(signedIn(block)).containsExactly(top, wanted);
    node.seal(block);
  }

  @Test
  void manyCandidatesDoNotCostOpNodeItsJob() {
    var wanted = pay(CAROL);
    submit(wanted);
    var attributes = node.plan();
    var job = node.jobOf(attributes);

    for (var value = 1; value <= 25; value++) {
      var top =
          TestClient.sign(
              ALICE, users.nonce(ALICE), Optional.of(STRANGER), Bytes.EMPTY, value, 21_000);
      built(client.build(attributes, List.of(top.raw())));
    }

    assertThat(signedIn(OpJson.payload(node.getPayload(job)))).containsExactly(wanted);
  }

  @Test
  void keepsTheDaFootprintWithinItsLimit() {
    var attributes = node.plan();
    // Each of these fills more than half of the footprint, and a tenth of the gas at most.
    var size = client.head().gasLimit() / TestOpNode.FOOTPRINT_PER_BYTE * 7 / 10;
    var first = carrying(ALICE, 0, random(size));
    var second = carrying(BOB, 0, random(size));
    var small = pay(CAROL);

    assertThat(client.build(attributes, List.of(first, second)))
        .isInstanceOfSatisfying(
            Refused.class, it -> assertThat(it.cause()).isEqualTo(Cause.BLOCK_FULL));
    var block = built(client.build(attributes, List.of(first), List.of(small, second)));

    assertThat(signedIn(block)).containsExactly(first, small);
    node.seal(block);
  }

  @Test
  void transactionsThatNeverFitBehindTheTopKeepNobodyOut() {
    var gasLimit = client.head().gasLimit();
    var top = carrying(ALICE, 0, random(gasLimit / TestOpNode.FOOTPRINT_PER_BYTE * 7 / 10));
    var greedy = generous(BOB, gasLimit - 1_000_000, Bytes.EMPTY);
    var bulky =
        generous(DAVE, 5_000_000, random(gasLimit / TestOpNode.FOOTPRINT_PER_BYTE * 7 / 10));

    for (var hostile : List.of(greedy, bulky)) {
      var wanted = pay(CAROL);
      submit(hostile, wanted);
      var attributes =
          await()
              .atMost(TIMEOUT)
              .until(this::planAndWait, it -> ownChoice(it).equals(List.of(hostile, wanted)));

      var block = built(client.build(attributes, List.of(top), _ -> true));

      assertThat(signedIn(block)).containsExactly(top, wanted);
      assertThat(client.execute(block)).isEqualTo(new PayloadStatus.Valid());
      mineTheMempool();
    }
  }

  @Test
  void tracesABlockThatIsTooLargeForThePlainEndpoint() {
    var transactions = new ArrayList<Bytes>();
    for (var i = 0; i < 23; i++) {
      transactions.add(carrying(DAVE, i, Bytes.of(new byte[120_000])));
    }

    var block = built(client.build(node.plan(), transactions));

    assertThat(2 * block.block().encoded().size()).isGreaterThan(5 << 20);
    assertThat(client.trace(block)).hasSize(24).noneMatch(CallSummary::failed);
  }

  @Test
  void tellsTheBaseFeeAndBoundsTheL1FeesThatTheClientCharges() {
    node.seal(built(client.build(node.plan(), List.of())));
    var parent = client.head();
    var attributes = node.plan(node.deposit(STRANGER, 500_000, INVALID_OPCODE));
    var simulated = BlockAttributes.after(parent.ref(), attributes.timestamp(), STRANGER);
    var start = client.blockStart(parent, attributes);
    var estimate = client.blockStart(parent, simulated);
    var signed = List.of(pay(ALICE), carrying(BOB, 0, random(5_000)));

    var block = built(client.build(attributes, signed));
    node.seal(block);

    assertThat(start.baseFee().amount())
        .isEqualTo(block.header().baseFee())
        .isEqualTo(estimate.baseFee().amount())
        .isGreaterThan(parent.nextBaseFee());
    assertThat(start.gasUsed()).isBetween(500_000L, 700_000L);
    assertThat(estimate.l1Fees()).isEqualTo(start.l1Fees());
    for (var raw : signed) {
      var receipt = users.ask("eth_getTransactionReceipt", Keccak256.hash(raw).toString());
      var gas = Hex.quantity(receipt.get("gasUsed"));
      var forGas = Hex.integer(receipt.get("effectiveGasPrice")).multiply(BigInteger.valueOf(gas));
      var sender = receipt.get("from").asString();
      var spent = balance(sender, parent.hash()).subtract(balance(sender, block.hash()));
      var besideGas = spent.subtract(forGas).subtract(BigInteger.ONE).longValueExact();
      assertThat(start.l1Fees().atMost(raw.size(), gas).amount().longValueExact())
          .isBetween(besideGas, besideGas * 101 / 100);
    }
  }

  @Test
  void saysWhatEachTransactionReadsAndChanges() {
    // The contract copies slot 1 to slot 2 if it has an input, and else adds 1 to slot 1.
    var creation =
        users.create(DAVE, Bytes.fromHex("36600e57600154600101600155005b60015460025500"));
    node.seal(built(client.build(node.plan(), List.of(creation.raw()))));
    var receipt = users.ask("eth_getTransactionReceipt", creation.hash().toString());
    var contract = Hex.address(receipt.get("contractAddress"));
    var adding = users.call(ALICE, contract, Bytes.EMPTY).raw();
    var copying = users.call(BOB, contract, Bytes.fromHex("01")).raw();
    var unknown = Address.fromHex("ac".repeat(20));
    var looking = users.call(CAROL, unknown, Bytes.EMPTY).raw();
    var block = built(client.build(node.plan(), List.of(adding, copying, looking)));

    var footprints = client.footprints(block, Set.of(CAROL.address()));

    var alice = account(ALICE.address());
    var bob = account(BOB.address());
    assertThat(footprints)
        .containsExactly(
            new Footprint(
                adding,
                ALICE.address(),
                Optional.empty(),
                Set.of(alice, account(contract), slot(contract, 1)),
                Set.of(alice, slot(contract, 1))),
            new Footprint(
                copying,
                BOB.address(),
                Optional.empty(),
                Set.of(bob, account(contract), slot(contract, 1), slot(contract, 2)),
                Set.of(bob, slot(contract, 2))),
            new Footprint(
                looking, CAROL.address(), Optional.empty(), Set.of(account(unknown)), Set.of()));
  }

  @Test
  void buildsOnAParentBelowTheHeadAfterAReset() {
    var parent = client.head();
    node.seal(built(client.build(node.plan(), List.of())));
    var attributes = node.planAfter(parent);

    var sibling = built(client.build(attributes, List.of(pay(ALICE))));
    node.seal(sibling);

    assertThat(client.head()).isEqualTo(sibling.header());
  }

  @Test
  void aVerifyingClientFollowsRewindsAndRefusesAnInventedBlock() {
    node.seal(built(client.build(node.plan(), List.of())));
    var parent = client.head();
    var first = built(client.build(node.plan(), List.of(pay(ALICE))));
    var second = built(client.build(node.plan(), List.of(pay(BOB))));
    var engine = TestOpNode.engineOf(node.chain().startClient("verifier", Port.FREE, Port.FREE));
    var verifier = new GethClient(engine, engine, CHAIN);
    var blocks = new ArrayList<Payload>();
    for (var number = 1; number <= parent.number().value(); number++) {
      blocks.add(client.payload(new BlockNumber(number)).orElseThrow());
    }
    blocks.addAll(List.of(first, blocks.getLast(), second, first));

    assertThat(blocks).map(verifier::adopt).containsOnly(new PayloadStatus.Valid());
    assertThat(verifier.head()).isEqualTo(first.header());
    var forged = new EthereumBlock(second.header(), first.block().transactions());
    assertThat(verifier.execute(new Payload(forged, List.of())))
        .isInstanceOf(PayloadStatus.Invalid.class);
  }

  /** The client reads its mempool in the background, so a build may come before it has. */
  private Payload eventually(Bytes wanted, Supplier<BuildResult> build) {
    return await()
        .atMost(TIMEOUT)
        .until(() -> built(build.get()), block -> signedIn(block).contains(wanted));
  }

  private BlockAttributes planAndWait() throws InterruptedException {
    var attributes = node.plan();
    Thread.sleep(100);
    return attributes;
  }

  private List<Bytes> ownChoice(BlockAttributes attributes) {
    return signedIn(OpJson.payload(node.getPayload(node.jobOf(attributes))));
  }

  /** Offers a tip that puts the transaction first. */
  private Bytes generous(SigningKey from, long gas, Bytes data) {
    var fee = Wei.of(9_000_000_000L);
    var body = Transaction.call(users.nonce(from), gas, fee, fee, STRANGER, data);
    return SignedTransaction.sign(body, from, CHAIN).raw();
  }

  private void submit(Bytes... transactions) {
    List.of(transactions).forEach(client::submit);
    await().atMost(TIMEOUT).until(() -> pending() == transactions.length);
  }

  private long pending() {
    return Hex.quantity(users.ask("txpool_status").get("pending"));
  }

  private BigInteger balance(String account, Hash32 block) {
    return Hex.integer(users.ask("eth_getBalance", account, block.toString()));
  }

  private Bytes pay(SigningKey from) {
    return users.pay(from, STRANGER).raw();
  }

  private Bytes carrying(SigningKey from, int skipped, Bytes data) {
    var gas = 21_000 + (data.get(0) == 0 ? 10L : 40L) * data.size();
    return TestClient.sign(from, users.nonce(from) + skipped, Optional.of(STRANGER), data, 1, gas)
        .raw();
  }

  private static Bytes random(long size) {
    var bytes = new byte[(int) size];
    new Random(1).nextBytes(bytes);
    return Bytes.of(bytes);
  }

  private static Footprint.Key account(Address account) {
    return new Footprint.Key(account, Optional.empty());
  }

  private static Footprint.Key slot(Address account, int slot) {
    return new Footprint.Key(account, Optional.of(Hash32.fromHex("%064x".formatted(slot))));
  }

  static List<Bytes> signedIn(Payload block) {
    var all = block.block().transactions();
    return all.subList(Deposit.countIn(all), all.size());
  }

  static Payload built(BuildResult result) {
    assertThat(result).isInstanceOf(BuildResult.Built.class);
    return ((BuildResult.Built) result).payload();
  }

  static void assertRefused(BuildResult result, Cause cause, SigningKey sender) {
    assertThat(result)
        .isInstanceOfSatisfying(
            Refused.class,
            refused -> {
              assertThat(refused.cause()).isEqualTo(cause);
              assertThat(refused.sender()).contains(sender.address());
            });
  }
}
