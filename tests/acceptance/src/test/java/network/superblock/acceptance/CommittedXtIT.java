package network.superblock.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static network.superblock.acceptance.TestDevnet.ON_L1;
import static network.superblock.acceptance.TestDevnet.eventsOf;
import static network.superblock.acceptance.TestDevnet.superblockOf;
import static network.superblock.protocol.queue.StatusName.FINALIZED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.superblock.api.ApiJson;
import network.superblock.api.block.BlockReport.Finality;
import network.superblock.api.network.ReserveList;
import network.superblock.api.superblock.SuperblockReport;
import network.superblock.api.superblock.SuperblockReport.RollupBlock;
import network.superblock.api.superblock.SuperblockState;
import network.superblock.api.xt.EventReport;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.SettlementContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.DevReserve;
import network.superblock.devnet.setup.EtherReserve;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.superblock.HeadDomain;
import network.superblock.protocol.superblock.Publication;
import network.superblock.protocol.superblock.Superblock;
import network.superblock.testkit.RawHttp;
import network.superblock.testkit.RawHttp.Event;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;

/** Cross-rollup transactions that commit. All are sent at once and share their slots. */
@Timeout(240)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
@TestInstance(Lifecycle.PER_CLASS)
class CommittedXtIT {

  private static final List<String> LIFE =
      List.of("QUEUED", "STARTED", "COMMITTED", "SETTLED", "PUBLISHED", "FINALIZED");

  private static final String HEAD_SETTLED =
      Hash32.of(
              Keccak256.hash(
                  "HeadSettled(uint64,uint256,uint64,bytes32,bytes32,uint64,bytes32,bytes32)"
                      .getBytes(UTF_8)))
          .toString();

  private final TestDevnet network;
  private final List<DevKey> bridgers;
  private final List<BigInteger> tokensBefore;
  private final SentXt pingPong;
  private final SentXt bridge;
  private final SentXt bridgeBack;
  private final SentXt relay;

  CommittedXtIT(TestDevnet network) {
    this.network = network;
    var users = network.newUsers(4);
    this.bridgers = users.subList(1, 3);
    this.tokensBefore = tokens(network, bridgers);
    this.pingPong = network.send(Demo.PINGPONG, users.get(0));
    this.bridge = network.send(Demo.BRIDGE, users.get(1));
    this.bridgeBack = network.sendBack(Demo.BRIDGE, users.get(2));
    this.relay = network.send(Demo.RELAY, users.get(3));
  }

  @Test
  void aTrueCycleIsInBothBlocksAndInOneSuperblockOnL1() {
    assertIsFinal(pingPong);
  }

  @Test
  void theResultsAtTheCommitAreThoseOfTheLaterReceipts() {
    for (var xt : List.of(pingPong, bridge, relay)) {
      var events = network.queue().events(xt.request().id());
      var commit = events.filter(event -> event.event().equals("COMMITTED")).blockFirst(LIMIT);
      var results = requireNonNull(commit).results();
      var report = xt.end();

      Results.assertMatchReceipts(
          results,
          xt.request(),
          (chain, transaction) -> network.rollup(chain).receipt(transaction).orElseThrow());
      assertThat(report.results()).isEqualTo(results);
      assertThat(eventsOf(report)).doesNotContain("CORRECTED");
    }
  }

  @Test
  void aChainOfFourHopsCommits() {
    assertIsFinal(relay);
  }

  @Test
  void bridgesMoveTokensFromChainToChain() {
    assertIsFinal(bridge);
    assertIsFinal(bridgeBack);
    var lessTheReservesFee = new BigInteger("4997500000000000000");
    assertThat(tokens(network, bridgers))
        .containsExactly(
            tokensBefore.get(0).subtract(Demo.BRIDGED),
            tokensBefore.get(1).add(lessTheReservesFee),
            tokensBefore.get(2).add(lessTheReservesFee),
            tokensBefore.get(3).subtract(Demo.BRIDGED));
  }

  @Test
  void theNetworkListsAReserveForEtherAndOneForGoldOnEachRollup() {
    var response = new RawHttp(network.console().url()).send("GET", "/api/v1/reserves");
    var listed = ApiJson.MAPPER.readValue(response.text(), ReserveList.class).reserves();

    var gold = RollupView.CONTRACTS.token();
    var contracts = AppContracts.newest(RollupView.CONTRACTS.mailbox());
    assertThat(listed)
        .extracting(it -> List.of(it.chainId(), it.wrapper(), it.local(), it.fee()))
        .containsExactly(
            List.of(A, contracts.wrapperOf(B, Address.ZERO), Address.ZERO, 500L),
            List.of(A, contracts.wrapperOf(B, gold), gold, 500L),
            List.of(B, contracts.wrapperOf(A, Address.ZERO), Address.ZERO, 500L),
            List.of(B, contracts.wrapperOf(A, gold), gold, 500L));
    assertThat(listed.getFirst().address()).isEqualTo(EtherReserve.ADDRESS);
    var stock = listed.getLast().stock();
    assertThat(new BigInteger(stock.wrapper()).add(new BigInteger(stock.local())))
        .as("exchanges only add to the sum")
        .isGreaterThanOrEqualTo(DevReserve.ofGold(B, A).stock().shiftLeft(1));
  }

  /** Of who bridges from A on A and on B, of who bridges from B on A and on B. */
  private static List<BigInteger> tokens(TestDevnet network, List<DevKey> bridgers) {
    var balances = new ArrayList<BigInteger>();
    for (var user : bridgers) {
      for (var rollup : network.bothRollups()) {
        balances.add(rollup.tokens(user.address()));
      }
    }
    return balances;
  }

  @Test
  void theEventStreamTellsEveryStatusInOrderAndLosesNothingWhenItBreaks() {
    var xt = network.sign(Demo.PINGPONG, network.newUser());
    var path = streamOf(network.submit(xt));
    var queue = new RawHttp(network.queue().url());
    // Loses the connection in the middle and comes back as browsers do.
    var broken = new ArrayList<>(read(queue.events(path), event -> event.name().equals("STARTED")));
    broken.addAll(read(queue.eventsAfter(path, broken.getLast().id()), CommittedXtIT::isEnd));

    var whole = read(queue.events(path), CommittedXtIT::isEnd);
    assertThat(broken).isEqualTo(whole);
    assertThat(whole).extracting(Event::id).isSorted().doesNotHaveDuplicates();
    assertThat(whole)
        .extracting(event -> event.as(EventReport.class))
        .isEqualTo(network.report(xt.id()).timeline());
    assertThat(
            read(queue.eventsAfter(path, whole.get(whole.size() - 2).id()), CommittedXtIT::isEnd))
        .containsExactly(whole.getLast());
    assertThat(whole.getFirst().name()).isEqualTo("QUEUED");
    assertIsALife(read(queue.events(streamOf(pingPongEnded())), CommittedXtIT::isEnd));
  }

  private static String streamOf(XtId xt) {
    return "/api/v1/xts/" + xt + "/events";
  }

  private static List<Event> read(RawHttp.Events stream, Predicate<Event> last) {
    try (stream) {
      return stream.until(last);
    }
  }

  /**
   * The end of a slot or another xT of its bundle may put an xT back into the queue. An xT may be
   * settled before the queue hears that the last block holds it.
   */
  private static void assertIsALife(List<Event> events) {
    var names = events.stream().map(Event::name).filter(name -> !name.equals("INCLUDED")).toList();
    var begin = Math.max(0, Math.max(names.lastIndexOf("REQUEUED"), names.lastIndexOf("DEFERRED")));
    assertThat(names.subList(begin + 1, names.size())).isEqualTo(LIFE.subList(1, LIFE.size()));
    assertThat(names.getFirst()).isEqualTo(LIFE.getFirst());
  }

  private XtId pingPongEnded() {
    pingPong.end();
    return pingPong.request().id();
  }

  @Test
  void aSuperblocksProofsVerifyOnL1AndTamperedOnesDoNot() {
    var number = superblockOf(pingPong.end());
    for (var chain : List.of(A, B)) {
      var response = network.superblocks().proof(Long.toString(number), chain);
      var block = new BlockRef(response.block().number(), response.block().hash());
      var proof = response.proof();
      assertThat(proof).isNotEmpty();
      assertThat(verifies(number, chain, block, proof)).isTrue();

      var other = chain.equals(A) ? B : A;
      var flipped = new ArrayList<>(proof);
      flipped.set(0, flip(proof.getFirst()));
      var forged = new BlockRef(block.number(), flip(block.hash()));
      var moved = new BlockRef(block.number().next(), block.hash());
      assertThat(verifies(number, chain, block, flipped)).as("another sibling").isFalse();
      assertThat(verifies(number, chain, block, List.of())).as("no siblings").isFalse();
      assertThat(verifies(number, chain, forged, proof)).as("another hash").isFalse();
      assertThat(verifies(number, chain, moved, proof)).as("another number").isFalse();
      assertThat(verifies(number, other, block, proof)).as("another chain").isFalse();
      assertThat(verifies(number - 1, chain, block, proof)).as("another superblock").isFalse();
    }
  }

  @Test
  void l1HoldsTheSignedRootsOfEachMailboxAndTakesNoHeadThatThePublisherSigned() {
    var number = superblockOf(pingPong.end());
    var topics = List.of(HEAD_SETTLED, AbiWord.of(number).toString(), AbiWord.of(A).toString());
    var filter =
        Map.of("address", ON_L1.settlement().toString(), "fromBlock", "0x0", "topics", topics);
    // A rollback may have freed the number before.
    var events = network.l1().call("eth_getLogs", filter).valueStream().toList();
    var data = Bytes.fromHex(events.getLast().get("data").asString());
    var block = blockOf(network.superblock(number), A);
    assertThat(data.slice(32, 64)).isEqualTo(block.hash().bytes());
    assertThat(new Hash32(data.slice(64, 96)))
        .isNotIn(HeadSignature.UNKNOWN_ROOTS, MailboxRoots.EMPTY.hash());

    // The call names a block, because the real publisher goes on meanwhile.
    var at = network.l1().height();
    var last =
        SettlementContract.head().read(callAsPublisher(SettlementContract.head().input(), at));
    var invented = new BlockRef(block.number(), flip(block.hash()));
    var domain = new HeadDomain(new NetworkId(network.devnet().facts().id()));
    var signature = domain.sign(A, invented, Hash32.ZERO, 0, Accounts.l1Publisher().signingKey());
    var superblock =
        new Superblock(
            last.number().next(),
            new Slot(Integer.MAX_VALUE),
            last.hash(),
            new TreeMap<>(Map.of(A, invented)),
            List.of());
    var forged =
        new Publication(
            superblock.header(), List.of(new Publication.SignedHead(A, invented, signature)));

    assertThatThrownBy(() -> callAsPublisher(SettlementContract.publish(forged), at))
        .isInstanceOfSatisfying(
            NodeException.Refused.class,
            refusal ->
                assertThat(refusal.revert().orElseThrow().text())
                    .startsWith("HeadNotSigned(chainId: " + A));
  }

  private Bytes callAsPublisher(Bytes input, long block) {
    var from = Accounts.l1Publisher().address();
    return network.l1().simulate(from, ON_L1.settlement(), input, NodeClient.at(block));
  }

  private void assertIsFinal(SentXt sentXt) {
    var report = sentXt.end();
    var request = sentXt.request();
    assertThat(report.status()).as("%s", report).isEqualTo(FINALIZED);
    var number = superblockOf(report);
    var superblock = network.superblock(number);
    assertThat(superblock.status()).isEqualTo(SuperblockState.FINALIZED);
    assertThat(requireNonNull(superblock.l1()).transaction()).isEqualTo(report.l1Transaction());
    assertThat(superblock.includedXts()).contains(request.id());
    assertThat(superblock.blocks()).extracting(RollupBlock::chainId).containsExactly(A, B);

    var onL1 = network.settlement(SettlementContract.superblock(new SuperblockNumber(number)));
    assertThat(onL1.hash()).isEqualTo(superblock.hash());
    assertThat(onL1.blocksRoot()).isEqualTo(superblock.blocksRoot());
    assertThat(onL1.slot()).isEqualTo(superblock.slot());
    for (var leg : request.transactions()) {
      for (var transaction : leg.transactions()) {
        assertRanIn(superblock, leg.chain(), transaction);
      }
    }
    assertDecidedIn(requireNonNull(report.slot()), requireNonNull(report.sequence()));
  }

  private void assertRanIn(SuperblockReport superblock, ChainId chain, Bytes transaction) {
    var rollup = network.rollup(chain);
    var receipt = rollup.receipt(transaction).orElseThrow();
    assertThat(receipt.succeeded()).isTrue();
    var number = receipt.height();
    assertThat(number).isLessThanOrEqualTo(blockOf(superblock, chain).number().value());
    // The block store may hear of the finality later than the queue.
    var stored =
        Await.within(LIMIT)
            .until(
                () -> network.storedBlock(chain, number),
                block -> block.finality() == Finality.FINALIZED);
    assertThat(stored.hash()).isEqualTo(receipt.blockHash());
    assertThat(stored.superblock()).isEqualTo(superblock.number());
  }

  private void assertDecidedIn(Slot slot, SequenceNumber sequence) {
    var instance =
        network.slots().get(slot).instances().stream()
            .filter(each -> each.sequence().equals(sequence))
            .findFirst()
            .orElseThrow();
    assertThat(instance.decision()).isEqualTo("COMMITTED");
  }

  private boolean verifies(long superblock, ChainId chain, BlockRef block, List<Hash32> proof) {
    return network.settlement(
        SettlementContract.verifyL2Block(new SuperblockNumber(superblock), chain, block, proof));
  }

  private static boolean isEnd(Event event) {
    return event.as(EventReport.class).hasEnded();
  }

  private static BlockRef blockOf(SuperblockReport superblock, ChainId chain) {
    return requireNonNull(RollupBlock.byChain(superblock.blocks()).get(chain));
  }

  private static Hash32 flip(Hash32 hash) {
    var bytes = hash.toArray();
    bytes[0] ^= 1;
    return Hash32.of(bytes);
  }
}
