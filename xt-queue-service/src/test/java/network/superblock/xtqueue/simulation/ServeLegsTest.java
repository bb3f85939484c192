package network.superblock.xtqueue.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static network.superblock.testkit.TestNetwork.MAILBOX;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.api.xt.XtReason;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each test says which messages a rollup writes and reads for each call data that it may get. */
class ServeLegsTest {

  private static final ChainId A = new ChainId(1);
  private static final ChainId B = new ChainId(2);
  private static final ChainId C = new ChainId(3);
  private static final ChainId INACTIVE = new ChainId(99);
  private static final Address USER = Address.fromHex("0x" + "11".repeat(20));
  private static final Address ROUTER = CallRouterContract.address(MAILBOX);
  private static final Address ORDERS = OrdersContract.address(MAILBOX);
  private static final Bytes APP = Bytes.EMPTY;

  private record Run(ChainId chain, Bytes data) {}

  private final Map<Run, Function<List<MailboxMessage>, SimulationResult>> scripts =
      new HashMap<>();
  private final List<ChainId> trials = new ArrayList<>();
  private List<UnsignedLeg> found = List.of();

  @Test
  void oneCallCostsThreeTrials() {
    runs(A, APP, call(A, B, 0), result(B, A, 1));
    runs(B, serve(A), call(A, B, 0), result(B, A, 1));

    assertThat(prepare(USER, A)).isEmpty();
    assertThat(found).containsExactly(leg(A, USER, APP), leg(B, ROUTER, serve(A)));
    assertThat(trials).containsExactly(A, B, A);
  }

  @Test
  void aLegThatOnlyPostsRunsAgainWithItsNewPartner() {
    var post = message(ROUTER, A, B, 0, 2);
    runs(A, APP, post);
    runs(B, serve(A), post);

    assertThat(prepare(USER, A)).isEmpty();

    assertThat(trials).containsExactly(A, B, A);
  }

  @Test
  void listsEachCallButNoCallback() {
    var first =
        new MailboxMessage[] {call(A, B, 0), call(B, A, 1), result(A, B, 2), result(B, A, 3)};
    var both = new ArrayList<>(List.of(first));
    both.addAll(List.of(call(A, B, 4), call(B, A, 5), call(A, B, 6), result(B, A, 7)));
    both.addAll(List.of(result(A, B, 8), result(B, A, 9)));
    runs(A, APP, both.toArray(MailboxMessage[]::new));
    runs(B, serve(A), first);
    runs(B, serve(A, A), both.toArray(MailboxMessage[]::new));

    assertThat(prepare(USER, A)).isEmpty();
    assertThat(found).containsExactly(leg(A, USER, APP), leg(B, ROUTER, serve(A, A)));
  }

  @Test
  void listsCallersInTheOrderOfTheirCalls() {
    runs(A, APP, call(A, B, 0), result(B, A, 1), call(A, C, 0), result(C, A, 1));
    runs(B, serve(A), call(A, B, 0), call(B, C, 0), result(C, B, 1), result(B, A, 1));
    runs(C, serve(B), call(B, C, 0), result(C, B, 1));
    runs(C, serve(B, A), call(B, C, 0), result(C, B, 1), call(A, C, 0), result(C, A, 1));

    assertThat(prepare(USER, A)).isEmpty();
    assertThat(found).endsWith(leg(B, ROUTER, serve(A)), leg(C, ROUTER, serve(B, A)));
  }

  static Stream<Address> versionsOfOrders() {
    return AppContracts.all(MAILBOX).stream().map(AppContracts::orders);
  }

  @ParameterizedTest
  @MethodSource("versionsOfOrders")
  void checksAnOrdersMinimumOnlyAroundAllCalls(Address orders) {
    var minimum = message(orders, A, C, 0, 0);
    var end = message(orders, A, C, 1, 0);
    var checked = OrdersContract.serve(A, List.of(B));
    runs(A, APP, minimum, call(A, B, 0), result(B, A, 1), end);
    runs(B, serve(A), call(A, B, 0), call(B, C, 0), result(C, B, 1), result(B, A, 1));
    runs(C, serve(B), call(B, C, 0), result(C, B, 1));
    runs(C, serve());
    runs(C, checked, minimum, call(B, C, 0), result(C, B, 1), end);

    assertThat(prepare(USER, A)).isEmpty();
    assertThat(found).endsWith(leg(B, ROUTER, serve(A)), leg(C, orders, checked));
  }

  @Test
  void checksTheMinimumOnARollupThatNobodyCalls() {
    runs(A, APP, message(ORDERS, A, B, 0, 0));
    runs(B, serve());
    reverts(B, OrdersContract.serve(A, List.of()), Bytes.EMPTY);

    assertThat(prepare(USER, A).orElseThrow()).startsWith("Rollup 2").endsWith("it reverted.");
  }

  @Test
  void namesACycleOfCalls() {
    runs(A, APP, call(A, B, 0), result(B, A, 1));
    runs(B, serve(A), call(A, B, 0), call(B, C, 0), result(C, B, 1));
    runs(C, serve(B), call(B, C, 0), call(C, A, 0), result(A, C, 1));

    assertThat(prepare(USER, A).orElseThrow())
        .contains("the cycle 1 -> 2 -> 3 -> 1", "chain 3 calls chain 1");
  }

  @Test
  void namesACycleThatAPostCloses() {
    var post = message(ROUTER, C, A, 0, 2);
    runs(A, APP, call(A, B, 0), result(B, A, 1));
    runs(B, serve(A), call(A, B, 0), call(B, C, 0), result(C, B, 1), result(B, A, 1));
    runs(C, serve(B), call(B, C, 0), post, result(C, B, 1));

    assertThat(prepare(USER, A).orElseThrow())
        .contains("the cycle 1 -> 2 -> 3 -> 1", "does not serve a call from chain 3");
  }

  @Test
  void explainsAPostThatAGivenLegIgnores() {
    runs(A, APP, message(ROUTER, A, B, 0, 2));
    runs(B, APP);

    assertThat(prepare(USER, A, B).orElseThrow())
        .contains("leg of chain 2 does not serve")
        .doesNotContain("cycle");
  }

  @Test
  void explainsASecondTransactionThatCallsTheSameRollup() {
    var error = Keccak256.hash(Bytes.of("OneTransactionPerRollup(uint256)".getBytes(US_ASCII)));
    reverts(A, APP, error.bytes().slice(0, 4).concat(Hash32.ZERO.bytes()));

    assertThat(prepare(USER, A).orElseThrow()).contains("make both calls in one transaction");
  }

  @Test
  void explainsACallThatHasNoLegOrThatAGivenLegIgnores() {
    runs(A, APP, call(A, C, 0), result(C, A, 1));
    runs(B, APP);
    runs(C, APP);

    assertThat(prepare(null, A, B).orElseThrow())
        .contains("chain 3, which has no leg; set serveFrom");
    assertThat(prepare(USER, A, C).orElseThrow()).contains("the leg of chain 3 does not serve");
  }

  @Test
  void addsNoLegForAnotherContractsMessageOrAnInactiveRollup() {
    runs(A, APP, message(USER, A, B, 0, 0));
    assertThat(prepare(USER, A).orElseThrow()).contains("takes no part").doesNotContain("serve");

    runs(A, APP, call(A, INACTIVE, 0));
    assertThat(prepare(USER, A).orElseThrow()).contains("chain 99, which is not an active rollup");
    assertThat(trials).containsOnly(A);
  }

  @Test
  void addsAtMostEightLegs() {
    var calls = LongStream.rangeClosed(2, 10).mapToObj(id -> call(A, new ChainId(id), 0));
    runs(A, APP, calls.toArray(MailboxMessage[]::new));

    LongStream.rangeClosed(2, 9).forEach(id -> runs(new ChainId(id), serve()));

    assertThat(prepare(USER, A).orElseThrow()).contains("chain 10, but at most 8 legs");
    assertThat(trials).doesNotContain(new ChainId(10));
  }

  /** Simulates to the end, and returns the objection in words. */
  private Optional<String> prepare(@Nullable Address serveFrom, ChainId... chains) {
    var given = List.of(chains).stream().map(chain -> leg(chain, USER, APP)).toList();
    var xt = new UnsignedXt(given, null, serveFrom);
    var legs = new ServeLegs(xt, MAILBOX, chain -> !chain.equals(INACTIVE));
    var planner = new Planner(List.of(chains));
    for (var next = planner.next(); next.isPresent(); next = planner.next()) {
      var round = next.get();
      trials.add(round.chain());
      var run = new Run(round.chain(), legs.callsOn(round.chain()).getFirst().data());
      var result = Optional.ofNullable(scripts.get(run)).orElseThrow().apply(round.inbox());
      assertThat(trials).hasSizeLessThan(64);
      legs.recordResult(planner, round, new SimulatedLeg(result, List.of(), true));
    }
    found = legs.all();
    return legs.objection(planner).map(XtReason::summary);
  }

  /** The rollup writes the messages whose source it is, and reads the others. */
  private void runs(ChainId chain, Bytes data, MailboxMessage... messages) {
    scripts.put(new Run(chain, data), inbox -> execute(chain, List.of(messages), inbox));
  }

  private static SimulationResult execute(
      ChainId chain, List<MailboxMessage> messages, List<MailboxMessage> inbox) {
    var accesses = new ArrayList<MailboxAccess>();
    var written = new ArrayList<MailboxMessage>();
    for (var message : messages) {
      if (message.header().source().equals(chain)) {
        written.add(message);
        accesses.add(new MailboxAccess.Written(message));
      } else if (inbox.contains(message)) {
        accesses.add(new MailboxAccess.Consumed(message));
      } else {
        return new SimulationResult.MissingMessage(message.header(), written);
      }
    }
    return new SimulationResult.Succeeded(accesses);
  }

  private void reverts(ChainId chain, Bytes data, Bytes error) {
    var refusal = new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "it reverted");
    scripts.put(
        new Run(chain, data), _ -> new SimulationResult.Failed(refusal.withRevertData(error)));
  }

  private static UnsignedLeg leg(ChainId chain, Address to, Bytes data) {
    var call = new UnsignedCall(USER, to, null, data, null, null, null);
    return new UnsignedLeg(chain, List.of(call));
  }

  private static Bytes serve(ChainId... callers) {
    return CallRouterContract.serve(List.of(callers));
  }

  private static MailboxMessage call(ChainId from, ChainId to, int number) {
    return message(ROUTER, from, to, number, 0);
  }

  private static MailboxMessage result(ChainId from, ChainId to, int number) {
    return message(ROUTER, from, to, number, 1);
  }

  private static MailboxMessage message(
      Address contract, ChainId from, ChainId to, int number, int kind) {
    var session = Hash32.fromHex("0x%064x".formatted(number));
    return new MailboxMessage(
        new MailboxHeader(from, to, contract, contract, session, Bytes.EMPTY),
        Bytes.of((byte) kind));
  }
}
