package network.superblock.clients.execution;

import static java.util.Objects.requireNonNull;
import static network.superblock.clients.execution.TestClient.ALICE;
import static network.superblock.clients.execution.TestClient.BOB;
import static network.superblock.clients.execution.TestClient.CAROL;
import static network.superblock.clients.execution.TestClient.DAVE;
import static network.superblock.clients.execution.TestClient.ERIN;
import static network.superblock.clients.execution.TestClient.FEE_RECIPIENT;
import static network.superblock.clients.execution.TestClient.PAUPER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.clients.execution.BuildResult.Built;
import network.superblock.clients.execution.BuildResult.Cause;
import network.superblock.clients.execution.BuildResult.Refused;
import network.superblock.clients.execution.BuildResult.StaleParent;
import network.superblock.clients.execution.PayloadStatus.Invalid;
import network.superblock.clients.execution.PayloadStatus.Syncing;
import network.superblock.clients.execution.PayloadStatus.Valid;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.ethereum.trie.AccountState;
import network.superblock.ethereum.trie.OrderedRoot;
import network.superblock.ethereum.trie.ProofResult.Present;
import network.superblock.ethereum.trie.StateProof;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.Footprint;
import network.superblock.protocol.queue.AccountStates;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** What a sequencer and a verifying client rely on. Each test begins on the head of the last. */
@TestInstance(Lifecycle.PER_CLASS)
@Timeout(300)
public abstract class ExecutionClientContract {

  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Address SOMEBODY = Address.fromHex("a1".repeat(20));

  /**
   * Called with data it reverts; else it writes 1 to slot 0 and emits an event without topics.
   *
   * <pre>if calldatasize: revert(0, 0); sstore(0, 1); log0(0, 0)</pre>
   */
  private static final Bytes CONTRACT = Bytes.fromHex("36600f57600160005560006000a0005b60006000fd");

  private static final Hash32 SLOT = Hash32.ZERO;
  private static final Hash32 ONE = Hash32.fromHex("%064x".formatted(1));

  protected TestClient node;
  protected ExecutionClient client;

  /** Starts a client on the genesis {@link TestClient#GENESIS}. */
  protected abstract TestClient start();

  /** Returns the floor that the client keeps under the base fee. */
  protected BigInteger leastBaseFee() {
    return BigInteger.ZERO;
  }

  @BeforeAll
  void startClient() {
    node = start();
    client = node.client();
  }

  @AfterAll
  void stopClient() {
    if (node != null) {
      node.close();
    }
  }

  @Test
  void buildsABlockWithExactlyTheAttributesAndAdoptsIt() {
    var parent = client.head();
    var attributes = next();

    var empty = built(client.build(attributes, List.of()));

    assertThat(empty.block().transactions()).isEmpty();
    var header = empty.header();
    assertThat(header.parentHash()).isEqualTo(parent.hash());
    assertThat(header.number()).isEqualTo(parent.number().next());
    assertThat(header.timestamp()).isEqualTo(attributes.timestamp());
    assertThat(header.feeRecipient()).isEqualTo(FEE_RECIPIENT);
    assertThat(header.randomness()).isEqualTo(attributes.randomness());
    assertThat(header.baseFee()).isEqualTo(parent.nextBaseFee().max(leastBaseFee()));
    assertThat(client.head()).isEqualTo(parent);

    assertThat(client.adopt(empty)).isEqualTo(new Valid());
    assertThat(client.head()).isEqualTo(header);
    assertThat(client.block(header.number())).contains(header);
    assertThat(client.block(header.number().next())).isEmpty();
    assertThat(client.build(attributes, List.of())).isEqualTo(new StaleParent());
  }

  @Test
  void tracesWhatEachTransactionReadsAndWrites() {
    var creation = node.create(ALICE, CONTRACT);
    adopt(List.of(creation));
    var receipt = node.ask("eth_getTransactionReceipt", creation.hash().toString());
    var contract = Address.fromHex(receipt.get("contractAddress").asString());
    var stranger = Address.fromHex("b7".repeat(20));
    var transactions =
        List.of(node.call(ALICE, contract, Bytes.EMPTY).raw(), node.pay(BOB, stranger).raw());

    var footprints = client.footprints(built(client.build(next(), transactions)), Set.of());

    var slot = new Footprint.Key(contract, Optional.of(SLOT));
    assertThat(footprints).extracting(Footprint::transaction).isEqualTo(transactions);
    assertThat(footprints.getFirst().reads())
        .containsOnly(keyOf(ALICE.address()), keyOf(contract), slot);
    assertThat(footprints.getFirst().writes()).containsOnly(keyOf(ALICE.address()), slot);
    assertThat(footprints.getLast().reads()).containsOnly(keyOf(BOB.address()), keyOf(stranger));
    assertThat(footprints.getLast().writes()).isEqualTo(footprints.getLast().reads());
  }

  private static Footprint.Key keyOf(Address account) {
    return new Footprint.Key(account, Optional.empty());
  }

  @Test
  void repeatsTheTransactionsOfAReplacedBlockInTheirOrder() {
    var transactions =
        Stream.of(BOB, CAROL, ALICE).map(it -> node.pay(it, SOMEBODY).raw()).toList();
    var sibling = built(client.build(next(), List.of()));
    var replaced = built(client.build(next(), transactions));
    assertThat(client.adopt(replaced)).isEqualTo(new Valid());
    assertThat(client.adopt(sibling)).isEqualTo(new Valid());

    var again =
        built(client.buildInTime(next(), List.of(), client.transactionsOf(replaced.hash()), LIMIT));

    assertThat(again.block().transactions()).isEqualTo(transactions);
    assertThat(client.adopt(again)).isEqualTo(new Valid());
    assertThat(client.transactionsOf(ONE)).isEmpty();
  }

  @Test
  void executesWithoutMovingTheHeadAndTellsAllAboutTheBlock() {
    var creation = node.create(ALICE, CONTRACT);
    adopt(List.of(creation));
    var contract =
        Address.fromHex(
            node.ask("eth_getTransactionReceipt", creation.hash().toString())
                .get("contractAddress")
                .asString());
    var write = node.call(ALICE, contract, Bytes.EMPTY);
    var reverting = node.call(BOB, contract, Bytes.of((byte) 7));
    var head = client.head();

    var payload = build(List.of(write, reverting));
    assertThat(client.execute(payload)).isEqualTo(new Valid());

    assertThat(payload.block().transactions()).containsExactly(write.raw(), reverting.raw());

    assertThat(OrderedRoot.of(client.receipts(payload))).isEqualTo(payload.header().receiptsRoot());
    var traces = client.trace(payload);
    assertThat(traces).extracting(CallSummary::failed).containsExactly(false, true);
    assertThat(traces.stream().mapToLong(CallSummary::gasUsed).sum())
        .isEqualTo(payload.header().gasUsed());
    assertThat(valueOfSlot(payload, contract)).isEqualTo(new Present<>(ONE));
    assertThat(client.head()).isEqualTo(head);

    assertThat(client.adopt(payload)).isEqualTo(new Valid());
    assertThat(client.head()).isEqualTo(payload.header());
    assertThat(client.receipts(payload)).hasSize(2);
    assertThat(valueOfSlot(payload, contract)).isEqualTo(new Present<>(ONE));
  }

  private Object valueOfSlot(Payload payload, Address contract) {
    var proof = client.prove(payload, contract, List.of(SLOT));
    var account = StateProof.account(payload.header().stateRoot(), contract, proof.account());
    if (!(account instanceof Present<?>(AccountState state))) {
      return account;
    }
    var slot = proof.slots().getFirst();
    assertThat(slot.slot()).isEqualTo(SLOT);
    return StateProof.storage(state.storageRoot(), SLOT, slot.nodes());
  }

  @Test
  void putsTheMempoolBehindTheTopWithoutWhatIsNotAdmitted() {
    var top = node.pay(ALICE, SOMEBODY);
    var pooled = node.pay(BOB, SOMEBODY);
    var notAdmitted = node.pay(CAROL, SOMEBODY);
    var afterIt =
        TestClient.sign(
            CAROL, notAdmitted.nonce() + 1, Optional.of(SOMEBODY), Bytes.EMPTY, 1, 21_000);
    // Anyone who saw a transaction of the top can send it alone.
    for (var sent : List.of(top, pooled, notAdmitted, afterIt)) {
      client.submit(sent.raw());
    }

    var both =
        awaitBlock(
            List.of(top), each -> !each.raw().equals(notAdmitted.raw()), List.of(top, pooled));
    assertThat(both.block().transactions()).startsWith(top.raw());

    var all = awaitBlock(List.of(), _ -> true, List.of(top, pooled, notAdmitted, afterIt));
    assertThat(client.adopt(all)).isEqualTo(new Valid());
    awaitBlock(List.of(), _ -> true, List.of());
  }

  /** A mempool takes some milliseconds to sort what it was given. */
  private Payload awaitBlock(
      List<SignedTransaction> top,
      Predicate<PoolTransaction> admitted,
      List<SignedTransaction> expected) {
    return await()
        .atMost(LIMIT)
        .until(
            () -> built(client.build(next(), raw(top), admitted)),
            payload -> {
              var transactions = payload.block().transactions();
              return transactions.size() == expected.size()
                  && transactions.containsAll(raw(expected));
            });
  }

  /** A nonce can be used by the top and by the mempool, and only the top can be kept. */
  @Test
  void leavesOutWhatTheTopMakesInvalid() {
    assertLeavesOutInvalidatedTransactions();
  }

  protected void assertLeavesOutInvalidatedTransactions() {
    var fine = node.pay(ALICE, SOMEBODY);
    client.submit(fine.raw());
    var top = new ArrayList<SignedTransaction>();
    for (var sender : List.of(BOB, CAROL, DAVE, ERIN)) {
      var invalidated = node.pay(sender, SOMEBODY);
      client.submit(invalidated.raw());
      top.add(
          TestClient.sign(
              sender, invalidated.nonce(), Optional.of(SOMEBODY), Bytes.EMPTY, 2, 21_000));
    }
    var expected = new ArrayList<>(top);
    expected.add(fine);

    assertThat(client.adopt(awaitBlock(top, _ -> true, expected))).isEqualTo(new Valid());
  }

  /** The mempool alone can fill a block. */
  @Test
  void freesCapacityForTheTopInAFullBlock() {
    var waiting = thatBurn(BOB, 5);
    for (var sent : waiting) {
      client.submit(sent.raw());
    }
    awaitBlock(List.of(), _ -> true, waiting);
    var top = thatBurn(ALICE, 1);

    var expected = new ArrayList<>(top);
    expected.addAll(waiting.subList(0, 4));
    var first = awaitBlock(top, _ -> true, expected);

    assertThat(client.adopt(first)).isEqualTo(new Valid());
    var second = awaitBlock(List.of(), _ -> true, List.of(waiting.getLast()));
    assertThat(client.adopt(second)).isEqualTo(new Valid());
  }

  @Test
  void namesTheSenderAndTheCauseOfATransactionThatCannotStandThere() {
    var fine = node.pay(ALICE, SOMEBODY);
    var early =
        TestClient.sign(BOB, node.nonce(BOB) + 5, Optional.of(SOMEBODY), Bytes.EMPTY, 1, 21_000);

    assertThat(refused(fine, node.pay(PAUPER, SOMEBODY)))
        .satisfies(refused -> {
          assertThat(refused.cause()).isEqualTo(Cause.UNFUNDED);
          assertThat(refused.sender()).contains(PAUPER.address());
          assertThat(refused.reason()).contains("insufficient funds");
        });
    assertThat(refused(fine, early))
        .satisfies(refused -> {
          assertThat(refused.cause()).isEqualTo(Cause.NONCE_TOO_HIGH);
          assertThat(refused.sender()).contains(BOB.address());
        });
    assertThat(client.read("eth_getTransactionByHash", early.hash().toString()).isNull())
        .as("a refused leg stays secret")
        .isTrue();
    assertThat(refused(thatBurn(ALICE, 6).toArray(SignedTransaction[]::new)).cause())
        .isEqualTo(Cause.BLOCK_FULL);
    assertThat(client.execute(build(List.of(fine)))).isEqualTo(new Valid());
  }

  /** Transactions that use 12 of a block's 60 million gas each. */
  private List<SignedTransaction> thatBurn(SigningKey sender, int count) {
    var invalidOpcode = Bytes.fromHex("fe");
    var nonce = node.nonce(sender);
    return IntStream.range(0, count)
        .mapToObj(
            i -> TestClient.sign(sender, nonce + i, Optional.empty(), invalidOpcode, 0, 12_000_000))
        .toList();
  }

  private Refused refused(SignedTransaction... transactions) {
    var result = client.build(next(), raw(List.of(transactions)));
    assertThat(result).isInstanceOf(Refused.class);
    return (Refused) result;
  }

  @Test
  void adoptsASiblingAndAnOlderBlockAndTheirTransactionsWaitAgain() {
    var parent = adopt(List.of());
    var payment = node.pay(ALICE, SOMEBODY);
    var first = build(List.of(payment));
    var sibling = build(List.of());
    assertThat(client.adopt(first)).isEqualTo(new Valid());
    adopt(List.of());

    assertThat(client.adopt(sibling)).isEqualTo(new Valid());
    assertThat(client.head()).isEqualTo(sibling.header());
    assertThat(client.block(first.header().number())).contains(sibling.header());

    assertThat(client.adopt(parent)).isEqualTo(new Valid());
    assertThat(client.head()).isEqualTo(parent.header());
    var again = awaitBlock(List.of(), _ -> true, List.of(payment));
    assertThat(client.adopt(again)).isEqualTo(new Valid());
  }

  /** A verifying client follows; so does one that lost its last blocks by a kill. */
  @Test
  void anotherClientAdoptsTheSameBlocksFromTheFirstAndAgainAfterAKill() {
    adopt(List.of(node.pay(ALICE, SOMEBODY)));
    var last = adopt(List.of(node.pay(ALICE, SOMEBODY)));
    var blocks = node.blocks();
    try (var other = start()) {
      assertThat(other.client().execute(last)).isInstanceOf(Syncing.class);
      assertThat(other.client().adopt(last)).isInstanceOf(Syncing.class);
      follow(other, blocks);

      other.process().kill();
      other.process().awaitResponse();
      follow(other, blocks);
    }
  }

  private static void follow(TestClient other, List<Payload> blocks) {
    var head = other.client().head().number().value();
    for (var block : blocks.subList((int) head, blocks.size())) {
      assertThat(other.client().adopt(block)).isEqualTo(new Valid());
    }
    assertThat(other.client().head()).isEqualTo(blocks.getLast().header());
  }

  @Test
  void refusesABlockWhoseBuilderLiedAndStaysWhereItIs() {
    adopt(List.of());
    var honest = build(List.of(node.pay(ALICE, SOMEBODY)));
    var head = client.head();

    for (var lie : List.of(withStateRoot(honest, ONE), without(honest))) {
      assertThat(client.execute(lie)).isInstanceOf(Invalid.class);
      assertThat(client.adopt(lie)).isInstanceOf(Invalid.class);
      assertThat(client.head()).isEqualTo(head);
    }
    assertThat(client.adopt(honest)).isEqualTo(new Valid());
  }

  private static Payload without(Payload payload) {
    return new Payload(new EthereumBlock(payload.header(), List.of()), payload.requests());
  }

  private static Payload withStateRoot(Payload payload, Hash32 root) {
    var h = payload.header();
    var header =
        new BlockHeader(
            h.parentHash(),
            h.feeRecipient(),
            root,
            h.transactionsRoot(),
            h.receiptsRoot(),
            h.logsBloom(),
            h.difficulty(),
            h.number(),
            h.gasLimit(),
            h.gasUsed(),
            h.timestamp(),
            h.extraData(),
            h.randomness(),
            h.nonce(),
            h.baseFee(),
            h.withdrawalsRoot(),
            h.blobGasUsed(),
            h.excessBlobGas(),
            h.parentBeaconBlockRoot(),
            h.requestsHash());
    return new Payload(
        new EthereumBlock(header, payload.block().transactions()), payload.requests());
  }

  @Test
  void saysWhyItDoesNotTakeATransaction() {
    var paid = node.pay(ALICE, SOMEBODY);
    adopt(List.of(paid));

    assertThatExceptionOfType(JsonRpcException.class)
        .isThrownBy(() -> client.submit(paid.raw()))
        .withMessageContaining("nonce too low");
  }

  @Test
  void refusesABlobTransactionAndSaysWhy() {
    assertThatExceptionOfType(JsonRpcException.class)
        .isThrownBy(() -> client.submit(Bytes.fromHex("03c0")))
        .withMessageContaining("hold no blob transactions");
  }

  @Test
  void showsUsersNothingOfABlockThatIsNotAdopted() {
    var blocks = client.read("eth_newBlockFilter");
    var leg = node.pay(ALICE, SOMEBODY);
    assertThat(client.execute(build(List.of(leg)))).isEqualTo(new Valid());

    assertThat(client.read("eth_getTransactionReceipt", leg.hash().toString()).isNull()).isTrue();
    var adopted = adopt(List.of());
    assertThat(
            await()
                .atMost(LIMIT)
                .until(
                    () -> client.read("eth_getFilterChanges", blocks), hashes -> !hashes.isEmpty()))
        .map(JsonNode::asString)
        .containsExactly(adopted.hash().toString());
    adopt(List.of(leg));
  }

  @Test
  void showsAnAcceptedTransactionAsPending() {
    var payee = Address.fromHex("b2".repeat(20));
    var payment = node.pay(ALICE, payee);
    client.submit(payment.raw());

    await()
        .atMost(LIMIT)
        .untilAsserted(() -> {
          assertThat(client.read("eth_getBalance", payee.toString(), "pending").asString())
              .isNotEqualTo("0x0");
          assertThat(client.read("eth_getBlockByNumber", "pending", false).toString())
              .contains(payment.hash().toString());
          assertThat(client.mempoolNonces(ALICE.address())).contains(payment.nonce());
        });
    adopt(List.of(payment));
  }

  @Test
  void accountsAreThoseOfTheHeadAndNotOfATrial() {
    var payment = node.pay(ALICE, Address.fromHex("fd".repeat(20)));
    build(List.of(payment));
    var nobody = Address.fromHex("a7".repeat(20));

    var accounts = client.accounts(List.of(ALICE.address(), nobody));

    var states = new HashMap<Address, AccountStates.State>();
    accounts.states().forEach((account, state) -> states.put(account.signer(), state));
    var alice = requireNonNull(states.get(ALICE.address()));
    assertThat(alice.nonce()).isEqualTo(payment.nonce());
    assertThat(alice.balance()).isGreaterThan(Wei.ZERO);
    assertThat(states).containsEntry(nobody, new AccountStates.State(0, Wei.ZERO));
    assertThat(accounts.prices().values())
        .map(AccountStates.Prices::baseFee)
        .containsExactly(new Wei(client.head().baseFee()));
  }

  /** Builds a block of exactly these transactions and adopts it. */
  protected Payload adopt(List<SignedTransaction> transactions) {
    var payload = build(transactions);
    assertThat(client.adopt(payload)).isEqualTo(new Valid());
    return payload;
  }

  protected Payload build(List<SignedTransaction> transactions) {
    return built(client.build(next(), raw(transactions)));
  }

  /** The attributes of the head's child, a second later. */
  protected BlockAttributes next() {
    var head = client.head();
    return BlockAttributes.after(head.ref(), head.timestamp().plusSeconds(1), FEE_RECIPIENT);
  }

  protected static Payload built(BuildResult result) {
    assertThat(result).isInstanceOf(Built.class);
    return ((Built) result).payload();
  }

  private static List<Bytes> raw(List<SignedTransaction> transactions) {
    return transactions.stream().map(SignedTransaction::raw).toList();
  }
}
