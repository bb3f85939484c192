package network.superblock.sequencer;

import static network.superblock.sequencer.TestRollup.ALICE;
import static network.superblock.sequencer.TestRollup.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import network.superblock.clients.simulation.BundleSimulator;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.PingPongContract;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.BundleRound;
import network.superblock.protocol.planning.BundleRound.SignedLeg;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.planning.Payees;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.planning.SimulatedLeg.CallResult;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;
import network.superblock.service.clock.WallClock;
import network.superblock.service.simulation.SimulationJson;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Runs rounds of bundles on real clients. No test changes the chain. */
@Timeout(120)
@Tag("acceptance")
class BundleSimulatorIT {

  private static final Wei FEE = Wei.of(100_000_000_000L);
  private static final Bytes PONG = Bytes.fromHex("504f4e47");
  private static final SigningKey POOR = SigningKey.fromHex("07".repeat(32));

  @Nested
  class OnGeth extends Rounds {
    OnGeth() {
      super(TestRollup.onGeth(71_301));
    }
  }

  @Nested
  class OnAnvil extends Rounds {
    OnAnvil() {
      super(TestRollup.onAnvil(71_302, new WallClock()));
    }
  }

  @Nested
  class OnOpStack extends Rounds {
    OnOpStack() {
      super(TestRollup.onOpStack(71_303));
    }
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class Rounds {

    private final TestRollup rollup;
    private final BundleSimulator simulator;
    private final AnnouncedBlock block;

    Rounds(TestRollup rollup) {
      this.rollup = rollup;
      this.simulator = new BundleSimulator(rollup.chain(), rollup.mailbox());
      var head = rollup.client().head();
      var next = rollup.next(TestRollup.COORDINATOR.address());
      var prices = rollup.client().blockStart(head, next);
      this.block =
          rollup
              .coordinator()
              .announce(next, head.gasLimit(), prices, LegPolicy.DEFAULT, head.timestamp());
    }

    @AfterAll
    void stop() {
      rollup.close();
    }

    @Test
    void eachLegGetsItsOwnInboxAndOneThatWaitsStopsNoOther() {
      var responses =
          run(leg(List.of(), ping(ALICE, 1)), leg(List.of(pong(2)), ping(BOB, 2), payment(FEE)));

      var waiting = (MissingMessage) responses.getFirst().result();
      assertThat(waiting.header()).isEqualTo(pong(1).header());
      var done = (Succeeded) responses.getLast().result();
      assertThat(done.consumed()).containsExactly(pong(2));
      assertThat(done.written()).hasSize(1);
      var results = responses.getLast().transactions();
      assertThat(results).extracting(CallResult::usedMailbox).containsExactly(true, false);
      assertThat(results.getLast().gasUsed()).isEqualTo(21_000);
      assertThat(results).allMatch(it -> it.logs().isEmpty() && it.returnData().isEmpty());
      assertThat(responses).noneMatch(SimulatedLeg::traced);
    }

    @Test
    void aLegThatCatchesAFailedReadFailsAndNoOtherDoes() {
      var program = new InitCode(rollup.mailbox()).write(7).tryReadWithLimit(8).bytes();
      var creation =
          Transaction.call(
              0, 900_000, FEE, FEE, Create2Deployer.ADDRESS, Hash32.ZERO.bytes().concat(program));

      var responses =
          run(
              leg(List.of(), ping(ALICE, 1)),
              leg(List.of(pong(2)), ping(BOB, 2)),
              leg(List.of(), sign(ALICE, creation, Wei.ZERO)),
              leg(
                  List.of(),
                  sign(
                      BOB,
                      Transaction.call(0, 21_000, FEE, FEE, POOR.address(), Bytes.EMPTY),
                      FEE)));

      assertThat(ran(responses)).containsExactly(false, true, false, true);
      assertThat(refusalOf(responses.get(2)).detail()).contains("catches");
      assertThat(responses.getLast().payees().paid())
          .containsExactly(new Payees.Payee(POOR.address(), Payees.Kind.WITHOUT_CODE));
    }

    @Test
    void aLegThatWaitsShowsTheWritesOfItsEarlierTransactions() {
      var responses = run(leg(List.of(pong(1)), ping(ALICE, 1), ping(ALICE, 2)));

      assertThat(((MissingMessage) responses.getFirst().result()).written())
          .extracting(message -> message.header().session())
          .containsExactly(session(1), session(2));
    }

    @Test
    void aSponsoredTxRunsOnlyWithItsSendersNextNonceAndBesideNoOtherXtOfThatSender() {
      var next = rollup.client().simulation(block).nonce(ALICE.address());
      var sponsoredTx = wrapped(next);

      assertThat(ran(run(wrapped(next + 1), sponsoredTx, sponsoredTx)))
          .containsExactly(false, true, false);
      assertThat(ran(run(sponsoredTx, leg(List.of(), payment(FEE))))).containsExactly(false, true);
      assertThat(
              ran(
                  run(block, List.of(sponsoredTx), List.of(sponsoredTx, wrapped(next + 1)))
                      .orElseThrow()))
          .containsExactly(false, true);
    }

    @Test
    void aSponsoredTxFollowsTheNonceOfAnAuthorizationInTheDraft() {
      var next = rollup.client().simulation(block).nonce(ALICE.address());
      var own = Authorization.sign(rollup.chain(), POOR.address(), next + 1, ALICE);
      var draft = List.of(wrapped(next, own));

      assertThat(
              ran(run(block, draft, List.of(wrapped(next + 1), wrapped(next + 2))).orElseThrow()))
          .containsExactly(false, true);
    }

    private SignedLeg wrapped(long nonce, Authorization... authorizations) {
      var call = Transaction.call(nonce, 60_000, FEE, FEE, POOR.address(), Bytes.EMPTY);
      var bound = new XtBinding(Hash32.ZERO, Instant.EPOCH).attachTo(call, rollup.mailbox());
      return leg(
          List.of(),
          SignedTransaction.sign(bound, BOB, rollup.chain()).raw(),
          SignedTransaction.sign(
                  call.withAuthorizations(List.of(authorizations)), ALICE, rollup.chain())
              .raw());
    }

    private static List<Boolean> ran(List<SimulatedLeg> responses) {
      return responses.stream().map(it -> it.result() instanceof Succeeded).toList();
    }

    @Test
    void theLegsRunBehindTheDraft() {
      var gift =
          sign(
              ALICE,
              Transaction.call(0, 21_000, FEE, FEE, POOR.address(), Bytes.EMPTY),
              FEE.times(10_000_000));
      var legs = List.of(leg(List.of(pong(1)), ping(POOR, 1)));

      var responses = run(block, List.of(leg(List.of(), gift)), legs).orElseThrow();

      assertThat(responses).singleElement().matches(it -> it.result() instanceof Succeeded);
      assertThat(refusalOf(run(legs.getFirst()).getFirst()).detail())
          .contains("insufficient funds");
    }

    @Test
    void aLegThatNoBlockWouldTakeFailsAlone() {
      var greedy =
          Transaction.call(0, LegBudget.GAS_LIMITS + 1, FEE, FEE, BOB.address(), Bytes.EMPTY);
      var untipped = Transaction.call(0, 21_000, FEE, Wei.ZERO, BOB.address(), Bytes.EMPTY);

      var responses =
          run(
              leg(List.of(), payment(FEE), payment(Wei.ZERO)),
              leg(List.of(), sign(ALICE, greedy, Wei.ZERO)),
              leg(List.of(), sign(ALICE, untipped, Wei.ZERO)),
              leg(List.of(), Bytes.fromHex("02c0")),
              leg(List.of(pong(1)), ping(BOB, 1)));

      assertThat(responses.subList(0, 4))
          .extracting(response -> refusalOf(response).cause())
          .containsExactly(
              Cause.TIPS_TOO_LOW, Cause.OVER_BUDGET, Cause.TIPS_TOO_LOW, Cause.INVALID_TRANSACTION);
      assertThat(refusalOf(responses.getFirst()).transaction().orElseThrow().index()).isEqualTo(1);
      assertThat(responses.getLast().result()).isInstanceOf(Succeeded.class);
    }

    @Test
    void aSenderWithoutFundsHasTheRoundRefusedUnlessItsLegIsAlone() {
      var poor = leg(List.of(pong(1)), ping(POOR, 1));
      var good = leg(List.of(pong(2)), ping(ALICE, 2));

      assertThat(run(block, List.of(), List.of(good, poor))).isEmpty();
      assertThat(run(block, List.of(good), List.of(poor))).isEmpty();
      assertThat(refusalOf(run(poor).getFirst()).cause()).isEqualTo(Cause.INVALID_TRANSACTION);
    }

    @Test
    void aLoneLegMayCreateAContract() {
      var program = new InitCode(rollup.mailbox()).write(7).bytes();
      var type = Transaction.Type.DYNAMIC_FEE;
      var creation =
          new Transaction(
              type, 0, 500_000, FEE, FEE, Optional.empty(), Wei.ZERO, program, List.of());

      var response = run(leg(List.of(), sign(ALICE, creation, Wei.ZERO))).getFirst();

      assertThat(((Succeeded) response.result()).written()).hasSize(1);
      assertThat(response.transactions()).singleElement().matches(it -> it.logs().isEmpty());
    }

    @Test
    void aMissingParentIsAFailureAndNoRefusal() {
      var json = SimulationJson.write(block);
      json.withObjectProperty("parent").put("hash", session(9).toString());
      var legs = List.of(leg(List.of(), ping(ALICE, 1)), leg(List.of(), ping(BOB, 2)));

      assertThatThrownBy(() -> run(SimulationJson.block(json), List.of(), legs))
          .isInstanceOf(JsonRpcException.class);
    }

    private List<SimulatedLeg> run(SignedLeg... legs) {
      return run(block, List.of(), List.of(legs)).orElseThrow();
    }

    private Optional<List<SimulatedLeg>> run(
        AnnouncedBlock next, List<SignedLeg> draft, List<SignedLeg> legs) {
      var round = new BundleRound(rollup.chain(), next, draft, legs);
      return simulator.run(rollup.client().simulation(next), round);
    }

    private Bytes ping(SigningKey sender, int session) {
      var to = rollup.pingPong();
      var input = PingPongContract.ping(PingPongXts.PEER, to, session(session), PONG).input();
      return sign(sender, Transaction.call(0, 500_000, FEE, FEE, to, input), Wei.ZERO);
    }

    private MailboxMessage pong(int session) {
      var app = rollup.pingPong();
      return new MailboxMessage(
          new MailboxHeader(PingPongXts.PEER, rollup.chain(), app, app, session(session), PONG),
          PONG);
    }

    private Bytes payment(Wei fee) {
      return sign(
          ALICE, Transaction.call(0, 21_000, fee, fee, BOB.address(), Bytes.EMPTY), Wei.ZERO);
    }

    private Bytes sign(SigningKey sender, Transaction it, Wei value) {
      var body =
          new Transaction(
              it.type(),
              it.nonce(),
              it.gasLimit(),
              it.feeCap(),
              it.tipCap(),
              it.recipient(),
              value,
              it.data(),
              List.of());
      return SignedTransaction.sign(body, sender, rollup.chain()).raw();
    }
  }

  private static SignedLeg leg(List<MailboxMessage> inbox, Bytes... transactions) {
    var partners = new TreeSet<>(Set.of(PingPongXts.PEER));
    return new SignedLeg(
        new XtId(Keccak256.hash(transactions[0])), partners, inbox, List.of(transactions));
  }

  private static Hash32 session(int number) {
    return Hash32.fromHex("%064x".formatted(number));
  }

  private static VoteRefusal refusalOf(SimulatedLeg response) {
    return ((Failed) response.result()).refusal();
  }
}
