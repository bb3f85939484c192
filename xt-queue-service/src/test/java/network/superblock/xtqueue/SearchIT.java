package network.superblock.xtqueue;

import static java.util.Objects.requireNonNull;
import static network.superblock.protocol.queue.StatusName.ABORTED;
import static network.superblock.protocol.queue.StatusName.COMMITTED;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static network.superblock.protocol.queue.StatusName.STARTED;
import static network.superblock.testkit.ProblemAssertions.assertProblem;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static network.superblock.xtqueue.Wallet.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.superblock.api.Page;
import network.superblock.api.xt.LegCalls;
import network.superblock.api.xt.XtReport;
import network.superblock.client.XtApi;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.SharedContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.messages.Topic;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxKey;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.testkit.RawHttp;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Finds xTs by hashes and addresses, and checks what their calls give away. */
@Timeout(240)
@Tag("acceptance")
class SearchIT {

  private static final Address ORDERS = OrdersContract.address(TestNetwork.MAILBOX);
  private static final Address APP = Address.fromHex("0x" + "ab".repeat(20));
  private static final BigInteger VALUE = BigInteger.TWO.pow(200).add(BigInteger.ONE);
  private static final Hash32 ORDER_EXECUTED =
      Hash32.fromHex(
          org.web3j.crypto.Hash.sha3String("OrderExecuted(address,uint256,address,bytes)"));

  private final QueueScene scene = QueueScene.shared();
  private final XtApi xts = scene.client.xts();
  private final RawHttp raw = scene.service.raw();
  private final TestPublisher publisher = scene.publisher;

  @AfterEach
  void clear() {
    scene.clear();
  }

  @Test
  void findsAnXtByItsIdItsBindingAndEachOfItsTransactions() {
    var xt = new Wallet(900).xt(A, C);
    scene.submit(xt);
    var binding = xts.get(xt.id()).bindingHash();

    for (var hash : List.of(xt.id().hash(), binding, hashOf(xt, 0, 0), hashOf(xt, 1, 0))) {
      assertThat(ids(xts.withHash(hash, null))).containsExactly(xt.id());
    }
    assertThat(ids(xts.withHash(Hash32.ZERO, null))).isEmpty();
    assertThat(ids(xts.withHash(binding, B))).isEmpty();
    for (var query : List.of("hash=0x12", "address=me", "hash=" + binding + "&address=" + APP)) {
      assertProblem(raw.get("/api/v1/xts?" + query), 400, "invalid-parameter");
    }
  }

  @Test
  void aSlotHasItsCommittedAndItsAbortedXts() {
    var committed = started(new Wallet(911).xt(A, B));
    commit(committed);
    var aborted = started(new Wallet(912).xt(A, B));
    publisher.votesAgainst(aborted, B);
    scene.awaitStatus(aborted, ABORTED);
    var slot = publisher.slot();

    var first = xts.inSlot(slot, 1, null);

    assertThat(ids(first)).containsExactly(aborted);
    assertThat(ids(xts.inSlot(slot, 1, first.next()))).containsExactly(committed);
    assertThat(ids(xts.inSlot(slot.next(), null, null))).isEmpty();
    for (var query : List.of("slot=-1", "slot=x", "slot=1&address=" + APP)) {
      assertProblem(raw.get("/api/v1/xts?" + query), 400, "invalid-parameter");
    }
  }

  @Test
  void anAddressHasTheXtsThatItSignedAndTheCommittedOnesWithItsOrders() {
    var user = new Wallet(901);
    var outdated = new Wallet(902).address();
    var forged = new Wallet(903).address();
    var relayed = started(new Wallet(904).xt(A, B));
    candidate(A, relayed, 1, order(ORDERS, outdated), order(ORDERS, user.address()));
    candidate(A, relayed, 2, order(ORDERS, user.address()), order(APP, forged));
    candidate(B, relayed, 1, order(ORDERS, user.address()));
    commit(relayed);
    var aborted = started(new Wallet(905).xt(A, B));
    candidate(A, aborted, 1, order(ORDERS, user.address()));
    publisher.votesAgainst(aborted, B);
    var own = started(user.xt(A, B));
    candidate(A, own, 1, order(ORDERS, user.address()));
    commit(own);
    var waiting = user.xt(A, C);
    scene.submit(waiting);

    var address = user.address();
    assertThat(ids(xts.ofAccount(address, null, null))).containsExactly(waiting.id(), own, relayed);
    var next = xts.ofAccount(address, 2, null).next();
    assertThat(ids(xts.ofAccount(address, null, next))).containsExactly(relayed);
    assertThat(ids(xts.ofAccountOn(address, C, null, null))).containsExactly(waiting.id());
    assertThat(ids(xts.signedBy(address, null, null))).containsExactly(waiting.id(), own);
    assertThat(ids(xts.ofAccount(outdated, null, null))).isEmpty();
    assertThat(ids(xts.ofAccount(forged, null, null))).isEmpty();
    assertThat(xts.ofAccount(address, null, next).items().getFirst().users())
        .containsExactly(address);
    assertThat(xts.get(aborted).users()).isNull();
  }

  @Test
  void anAddressHasTheCommittedXtsThatPaidIt() {
    var payer = contract(301);
    var payee = contract(302);
    var topic =
        Hash32.fromHex(org.web3j.crypto.Hash.sha3String("Transfer(address,address,uint256)"));
    var transfer =
        new ContractLog(
            APP, List.of(topic, AbiWord.of(payer), AbiWord.of(payee)), AbiWord.of(1).bytes());
    var aborted = started(new Wallet(930).xt(A, B));
    candidate(A, aborted, 1, transfer);
    publisher.votesAgainst(aborted, B);
    var xt = started(new Wallet(931).xt(A, B));
    candidate(B, xt, 1, transfer, new ContractLog(APP, List.of(topic), Bytes.EMPTY));
    commit(xt);

    assertThat(ids(xts.ofAccount(payee, null, null))).containsExactly(xt);
    assertThat(ids(xts.ofAccount(payer, null, null))).isEmpty();
    assertThat(xts.get(xt).users()).isNullOrEmpty();
  }

  @Test
  void aPeriodHasTheXtsThatWereAdmittedInIt() {
    var wallet = new Wallet(932);
    var all = new ArrayList<XtId>();
    for (var i = 0; i < 4; i++) {
      all.add(started(wallet.xt(A, B)));
      commit(all.getLast());
      scene.network.clock().advance(Duration.ofMillis(1));
    }
    var since = xts.get(all.get(1)).queuedAt();
    var until = xts.get(all.get(3)).queuedAt();

    var first = xts.between(since, until, null, 1, null);
    assertThat(ids(first)).containsExactly(all.get(2));
    assertThat(ids(xts.between(since, until, null, null, first.next())))
        .containsExactly(all.get(1));
    assertThat(ids(xts.between(null, since, wallet.address(), null, null)))
        .containsExactly(all.get(0));
    assertThat(ids(xts.between(until, null, null, null, null))).containsExactly(all.get(3));
    assertThat(ids(xts.between(until, since, null, null, null))).isEmpty();
    for (var query :
        List.of("since=today", "until=2027-13-01T00:00:00Z", "since=-2027-01-01T00:00:00Z")) {
      assertProblem(raw.get("/api/v1/xts?" + query), 400, "invalid-parameter");
    }
  }

  @Test
  void theOrdersAndTheBridgeOfEveryVersionAreIndexed() {
    for (var version : AppContracts.all(TestNetwork.MAILBOX)) {
      var user = contract(200 + version.version());
      var app = contract(210 + version.version());
      var xt = started(new Wallet(920 + version.version()).xt(A, B));
      candidate(A, xt, 1, order(version.orders(), user));
      candidate(B, xt, 1, served(TestNetwork.MAILBOX, B, version.bridge(), bridgeCall(app)));
      commit(xt);

      assertThat(ids(xts.ofAccount(user, null, null))).containsExactly(xt);
      assertThat(ids(xts.ofAccount(app, null, null))).containsExactly(xt);
    }
  }

  @Test
  void aContractHasTheCommittedXtsThatCalledIt() {
    var mailbox = TestNetwork.MAILBOX;
    var bridge = BridgeContract.address(mailbox);
    var aborted = started(threeCalls(new Wallet(909)));
    candidate(A, aborted, 1, served(mailbox, A, contract(1), Bytes.EMPTY));
    publisher.votesAgainst(aborted, B);
    var xt = started(threeCalls(new Wallet(910)));
    var ofOrder = List.of(ORDER_EXECUTED, AbiWord.of(1), AbiWord.of(0), AbiWord.of(contract(3)));
    candidate(
        A,
        xt,
        1,
        served(mailbox, A, contract(1), Bytes.EMPTY),
        served(mailbox, A, bridge, bridgeCall(contract(2))),
        served(mailbox, A, bridge, routeCall(contract(6))),
        served(mailbox, A, bridge, routeCall(contract(5)).slice(0, 220)),
        new ContractLog(ORDERS, ofOrder, Bytes.EMPTY),
        served(APP, A, contract(4), Bytes.EMPTY),
        served(mailbox, A, contract(1), bridgeCall(contract(5))),
        served(mailbox, A, bridge, bridgeCall(contract(5)).slice(0, 125)),
        new ContractLog(mailbox, List.of(MailboxEvent.CONSUMED), Bytes.EMPTY));
    var many =
        IntStream.rangeClosed(101, 133).mapToObj(n -> served(mailbox, B, contract(n), Bytes.EMPTY));
    candidate(B, xt, 1, many.toArray(ContractLog[]::new));
    commit(xt);

    for (var called :
        List.of(APP, bridge, contract(1), contract(2), contract(3), contract(6), contract(132))) {
      assertThat(ids(xts.ofAccount(called, null, null)))
          .containsOnlyOnce(xt)
          .doesNotContain(aborted);
    }
    for (var other : List.of(contract(4), contract(5), contract(133))) {
      assertThat(ids(xts.ofAccount(other, null, null))).isEmpty();
    }
  }

  @Test
  void theCallsAreSecretUntilTheXtCommits() {
    var wallet = new Wallet(906);
    var xt = threeCalls(wallet);
    started(xt);
    assertThat(calls(xt.id())).isEmpty();

    commit(xt.id());

    assertThat(calls(xt.id()))
        .containsExactly(
            call(wallet, xt, 0, 0, ", 'to': '%s', 'value': '%s'".formatted(APP, VALUE)),
            call(
                wallet,
                xt,
                0,
                1,
                ", 'to': '%s', 'selector': '0x12345678', 'value': '%s'".formatted(APP, VALUE)),
            call(wallet, xt, 1, 0, ", 'value': '%s'".formatted(VALUE)));
    var contracts = requireNonNull(xts.calls(xt.id()).get(1).contracts());
    assertThat(contracts.mailbox()).isEqualTo(TestNetwork.MAILBOX);
    assertThat(contracts.orders()).isEqualTo(ORDERS);
    assertThat(contracts.versions()).map(LegCalls.ContractVersion::version).containsExactly(1, 2);
    assertThat(
            List.of(
                contracts.router(), contracts.adapter(), contracts.orders(), contracts.bridge()))
        .doesNotContain(TestNetwork.MAILBOX)
        .isSubsetOf(
            SharedContract.of(TestNetwork.MAILBOX).stream().map(SharedContract::address).toList());
    assertRefused(() -> xts.calls(new XtId(Hash32.ZERO)), 404, "not-found");
  }

  @Test
  void anAbortShowsOnlyTheFunctionThatFailed() {
    var wallet = new Wallet(907);
    var xt = threeCalls(wallet);
    abort(xt, A, 1);
    assertThat(calls(xt.id()))
        .containsExactly(
            call(wallet, xt, 0, 1, ", 'to': '%s', 'selector': '0x12345678'".formatted(APP)));
  }

  @Test
  void aRollupCannotUncoverACallOfAnotherLeg() {
    var xt = threeCalls(new Wallet(908));
    abort(xt, B, 1);
    assertThat(calls(xt.id())).isEmpty();
  }

  /** The vote always has the hash of the second transaction on A. */
  private void abort(XtRequest xt, ChainId voter, int index) {
    var refusal =
        new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "")
            .withTransaction(new VoteRefusal.LegTransaction(index, hashOf(xt, 0, 1)));
    publisher.votesAgainst(started(xt), voter, refusal);
    scene.awaitStatus(xt.id(), ABORTED);
  }

  private static XtRequest threeCalls(Wallet wallet) {
    return Wallet.builder(Wallet.LIFETIME)
        .add(A, wallet.key(), transaction(1, Optional.of(APP), "123456"))
        .add(A, wallet.key(), transaction(2, Optional.of(APP), "12345678c0ffee"))
        .add(B, wallet.key(), transaction(1, Optional.empty(), "6080604052"))
        .sign();
  }

  private static Transaction transaction(long nonce, Optional<Address> to, String data) {
    var fee = Wei.of(1_000_000_000);
    return new Transaction(
        Transaction.Type.DYNAMIC_FEE,
        nonce,
        100_000,
        fee,
        fee,
        to,
        new Wei(VALUE),
        Bytes.fromHex(data),
        List.of());
  }

  private static JsonNode call(Wallet from, XtRequest xt, int leg, int index, String more) {
    var json =
        "{'index': %d, 'hash': '%s', 'from': '%s'%s}"
            .formatted(index, hashOf(xt, leg, index), from.address(), more);
    return JsonMapper.shared().readTree(json.replace('\'', '"'));
  }

  private static Hash32 hashOf(XtRequest xt, int leg, int index) {
    return Keccak256.hash(xt.transactions().get(leg).transactions().get(index));
  }

  /** Returns the JSON itself, because a record would hide a field that gives away too much. */
  private List<JsonNode> calls(XtId xt) {
    var legs = raw.get("/api/v1/xts/" + xt + "/calls").json();
    assertThat(legs.findValuesAsString("chainId")).containsExactly("" + A, "" + B);
    return legs.valueStream().flatMap(leg -> leg.required("calls").valueStream()).toList();
  }

  private static List<XtId> ids(Page<XtReport> page) {
    return page.items().stream().map(XtReport::xtId).toList();
  }

  private XtId started(XtRequest xt) {
    scene.submit(xt);
    publisher.awaitStart(xt.id());
    scene.awaitStatus(xt.id(), STARTED);
    return xt.id();
  }

  /** The blocks follow the candidates in their topic, so the queue has stored all results then. */
  private void commit(XtId xt) {
    publisher.votesFor(xt);
    scene.awaitStatus(xt, COMMITTED);
    publisher.makeBlocks();
    scene.awaitStatus(xt, INCLUDED);
  }

  private static ContractLog order(Address contract, Address user) {
    var topics = List.of(ORDER_EXECUTED, AbiWord.of(user), AbiWord.of(0), AbiWord.of(APP));
    return new ContractLog(contract, topics, Bytes.EMPTY);
  }

  private static Address contract(int number) {
    return Address.fromHex("cc%038x".formatted(number));
  }

  /**
   * Returns the bridge's message with a list of two calls, the first of which has an exact amount.
   */
  private static Bytes routeCall(Address target) {
    var first =
        APP.bytes()
            .concat(Bytes.of(new byte[22]))
            .concat(Bytes.fromHex("020004"))
            .concat(Bytes.of(new byte[36]));
    var single = bridgeCall(target);
    return single.slice(0, 106).concat(first).concat(single.slice(106, single.size()));
  }

  private static Bytes bridgeCall(Address target) {
    var selector = Bytes.fromHex(org.web3j.crypto.Hash.sha3String("receiveCall()")).slice(0, 4);
    return selector
        .concat(Bytes.of(new byte[102]))
        .concat(target.bytes())
        .concat(Bytes.of(new byte[25]));
  }

  /** Returns the log which says that the router has read a call from the other rollup. */
  private static ContractLog served(Address emitter, ChainId chain, Address target, Bytes input) {
    var router = CallRouterContract.address(TestNetwork.MAILBOX);
    var source = chain.equals(A) ? B : A;
    var key =
        MailboxKey.of(new MailboxHeader(source, chain, router, router, Hash32.ZERO, Bytes.EMPTY));
    var call = Bytes.of(new byte[21]).concat(target.bytes()).concat(input);
    var head = Bytes.fromHex("%064x%064x%064x%064x%064x".formatted(0, 128, 160, 0, call.size()));
    var padding = Bytes.of(new byte[Math.floorMod(-call.size(), AbiWord.SIZE)]);
    return new ContractLog(
        emitter,
        List.of(MailboxEvent.CONSUMED, key.hash(), AbiWord.of(source), AbiWord.of(router)),
        AbiWord.of(router).bytes().concat(head).concat(call).concat(padding));
  }

  private void candidate(ChainId chain, XtId xt, int vote, ContractLog... logs) {
    var instance = publisher.instanceOf(xt);
    var result = new LegResult.TransactionResult(Hash32.ZERO, 1, List.of(logs), false);
    scene.network.send(
        TestPublisher.STORE,
        Topic.BLOCK_VERDICT,
        new BlockVerdict.CandidateAccepted(
            chain,
            instance,
            new VoteNumber(vote),
            Hash32.ZERO,
            Digests.NONE,
            BlockVerdict.CheckedBy.EVIDENCE,
            List.of(new LegResult(instance, xt, List.of(result)))));
  }
}
