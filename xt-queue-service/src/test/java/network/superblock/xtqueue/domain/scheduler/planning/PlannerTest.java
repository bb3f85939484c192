package network.superblock.xtqueue.domain.scheduler.planning;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyLeg.Shell.CATCHING;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyLeg.Shell.PLAIN;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyLeg.Shell.WRAPPING;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyLeg.header;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyLeg.read;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyLeg.write;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;
import network.superblock.xtqueue.domain.scheduler.planning.ToyLeg.Access;
import network.superblock.xtqueue.domain.scheduler.planning.ToyLeg.Shell;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PlannerTest {

  private static final VoteRefusal UNPAID =
      new VoteRefusal(VoteRefusal.Cause.TIPS_TOO_LOW, "").withMissingTip(Wei.of(1));

  private static final ChainId A = new ChainId(1);
  private static final ChainId B = new ChainId(2);
  private static final ChainId C = new ChainId(3);
  private static final MailboxHeader REQUEST = header(A, B, 0);
  private static final MailboxHeader RESPONSE = header(B, A, 0);

  private final Map<ChainId, Function<Round, SimulatedLeg>> nodes = new LinkedHashMap<>();
  private final List<Round> rounds = new ArrayList<>();

  @Test
  void lowTipsAreTheReasonOnlyIfNothingElseFails() {
    var reverted = new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "");

    assertThat(withLowTipsOnA(new SimulationResult.Succeeded(List.of())))
        .isEqualTo(new AbortReason.VotedDown(A, UNPAID));
    assertThat(withLowTipsOnA(new SimulationResult.Failed(reverted)))
        .isEqualTo(new AbortReason.VotedDown(B, reverted));
  }

  private static AbortReason withLowTipsOnA(SimulationResult onB) {
    var block =
        new AnnouncedBlock(
            new BlockRef(new BlockNumber(1), Hash32.ZERO),
            1,
            60_000_000,
            Address.ZERO,
            Hash32.ZERO,
            Wei.of(1),
            L1Fees.NONE,
            Address.ZERO,
            LegPolicy.DEFAULT,
            Duration.ZERO,
            Duration.ZERO);
    var planner = new Planner(List.of(A, B));
    planner.runAlone(
        Map.of(A, block, B, block),
        (round, next) -> {
          var onA =
              next.policy().requiresTips()
                  ? new SimulationResult.Failed(UNPAID)
                  : new SimulationResult.Succeeded(List.of());
          return new SimulatedLeg(round.chain().equals(A) ? onA : onB, List.of(), true);
        });
    return planner.objection().orElseThrow();
  }

  @Test
  void aRequestAndItsResponseTakeThreeRoundsAndNoTrace() {
    leg(A, PLAIN, write(REQUEST), read(RESPONSE));
    leg(B, PLAIN, read(REQUEST), write(RESPONSE));

    assertThat(plan().objection()).isEmpty();
    assertThat(rounds).map(Round::chain).containsExactly(A, B, A);
    assertThat(rounds).noneMatch(Round::traced);
  }

  @ParameterizedTest
  @EnumSource(names = {"WRAPPING", "CATCHING"})
  void aTraceFindsTheMissingMessageThatAContractHides(Shell shell) {
    leg(A, shell, write(REQUEST), read(RESPONSE));
    leg(B, PLAIN, read(REQUEST), write(RESPONSE));

    assertThat(plan().objection()).isEmpty();
    assertThat(rounds).filteredOn(Round::traced).map(Round::chain).containsOnly(A);
  }

  @Test
  void aCaughtMissingMessageWaitsAlthoughEveryLegSucceeds() {
    leg(A, CATCHING, read(RESPONSE));
    leg(B, PLAIN);

    assertThat(refusal(A).missingMessage()).contains(RESPONSE);
  }

  @Test
  void twoMessagesCannotJustifyEachOther() {
    var request = new MailboxMessage(REQUEST, Bytes.EMPTY);
    var response = new MailboxMessage(RESPONSE, Bytes.EMPTY);
    // Each leg reads first, catches the missing message, and writes anyway.
    node(A, round -> readingIfThere(round, response, request));
    node(B, round -> readingIfThere(round, request, response));

    assertThat(refusal(A).cause()).isEqualTo(Cause.MESSAGE_MISSING);
  }

  private static SimulationResult readingIfThere(
      Round round, MailboxMessage wanted, MailboxMessage own) {
    return new Succeeded(
        round.inbox().contains(wanted)
            ? List.of(new Consumed(wanted), new Written(own))
            : List.of(new Written(own)));
  }

  @Test
  void aLegMustReadAllMessagesOfAPartnerInTheirOrder() {
    var second = header(A, B, 1);
    var mismatch = new AbortReason.MailboxMismatch(A, B);
    leg(A, PLAIN, write(REQUEST), write(second));

    leg(B, PLAIN, read(REQUEST));
    assertThat(plan().objection()).contains(mismatch);
    leg(B, PLAIN, read(second), read(REQUEST));
    assertThat(plan().objection()).contains(mismatch);
  }

  @Test
  void aReadInACallThatRevertsIsExplained() {
    node(
        A,
        round ->
            round.inbox().isEmpty()
                ? new MissingMessage(RESPONSE, List.of())
                : new Succeeded(List.of()));
    leg(B, PLAIN, write(RESPONSE));

    assertThat(refusal(A).detail()).contains("calls that do not revert", "no longer reads");
  }

  @Test
  void theLegThatFailsIsBlamedAndKeepsItsEarlierMessages() {
    var asking = new ToyLeg(List.of(write(header(B, A, 0)), read(header(A, B, 1))), PLAIN);
    leg(A, PLAIN, read(header(B, A, 0)), write(header(A, B, 1)), read(header(B, A, 2)));
    node(
        B,
        round -> round.inbox().isEmpty() ? asking.run(List.of()) : failure(Cause.EXECUTION_FAILED));

    assertThat(refusal(B).cause()).isEqualTo(Cause.EXECUTION_FAILED);
  }

  @Test
  void aFailureComesBeforeARollupsOwnFaultAndThatBeforeAMissingNonce() {
    node(A, _ -> failure(Cause.NONCE_TOO_HIGH));
    node(B, _ -> failure(Cause.MAILBOX_FAILED));
    assertThat(refusal(B).cause()).isEqualTo(Cause.MAILBOX_FAILED);

    node(C, _ -> failure(Cause.EXECUTION_FAILED));
    assertThat(refusal(C).cause()).isEqualTo(Cause.EXECUTION_FAILED);
  }

  @Test
  void theEndOfALineOfWaitingLegsIsBlamed() {
    leg(A, PLAIN, read(RESPONSE));
    leg(B, PLAIN, read(header(C, B, 0)));
    leg(C, PLAIN);

    assertThat(refusal(B).cause()).isEqualTo(Cause.MESSAGE_MISSING);
  }

  @Test
  void aRollupCannotWriteInAnothersNameOrReadWhatItDidNotGet() {
    leg(A, PLAIN);
    leg(B, PLAIN, read(REQUEST));
    leg(C, PLAIN, write(REQUEST));
    assertThat(refusal(C).detail()).contains("cannot write");
    assertThat(rounds).allMatch(round -> round.inbox().isEmpty());

    var invented = new MailboxMessage(header(A, C, 0), Bytes.EMPTY);
    node(C, _ -> new Succeeded(List.of(new Consumed(invented))));
    assertThat(refusal(C).detail()).contains("was not delivered");
  }

  @Test
  void aNodeThatNeverTracesIsAskedForATraceOnlyOnce() {
    nodes.put(A, _ -> new SimulatedLeg(failure(Cause.EXECUTION_FAILED), List.of(), false));

    assertThat(refusal(A).cause()).isEqualTo(Cause.EXECUTION_FAILED);
    assertThat(rounds).map(Round::traced).containsExactly(false, true);
  }

  @Test
  void aDeliveredMessageReportedAsMissingEndsTheLeg() {
    leg(A, PLAIN, write(REQUEST));
    node(B, _ -> new MissingMessage(REQUEST, List.of()));

    assertThat(refusal(B).detail()).contains("although that was delivered");
  }

  @Test
  void twoPartnersTogetherCannotOverfillAnInbox() {
    for (var writer : List.of(A, B)) {
      var writes = IntStream.range(0, 17).mapToObj(i -> write(header(writer, C, i)));
      leg(writer, PLAIN, writes.toArray(Access[]::new));
    }
    leg(C, PLAIN);

    assertThat(refusal(C).cause()).isEqualTo(Cause.OVER_BUDGET);
  }

  @Test
  void theLongestExchangeFitsTheRounds() {
    var asking = new ArrayList<Access>();
    var responding = new ArrayList<Access>();
    for (var i = 0; i < InboxLimits.MAX_MESSAGES; i++) {
      asking.addAll(List.of(write(header(A, B, i)), read(header(B, A, i))));
      responding.addAll(List.of(read(header(A, B, i)), write(header(B, A, i))));
    }
    leg(B, WRAPPING, responding.toArray(Access[]::new));
    leg(A, CATCHING, asking.toArray(Access[]::new));

    assertThat(plan().objection()).isEmpty();
  }

  @Test
  void messagesThatNeverSettleExceedTheBudget() {
    node(A, _ -> writing(REQUEST, rounds.size()));
    node(B, _ -> writing(RESPONSE, rounds.size()));

    assertThat(refusal(A).cause()).isEqualTo(Cause.OVER_BUDGET);
    assertThat(rounds).hasSize(2 * Planner.ROUNDS_PER_LEG);
  }

  private static SimulationResult writing(MailboxHeader header, int number) {
    var message = new MailboxMessage(header, AbiWord.of(number).bytes());
    return new Succeeded(List.of(new Written(message)));
  }

  /** The oracle runs all legs at once, and lets each wait at a read until its message is there. */
  @Test
  void randomXtsGetTheMessagesOfLegsThatRunSideBySide() {
    var commits = 0;
    for (var seed = 0; seed < 2_000; seed++) {
      var legs = randomLegs(new Random(seed));
      nodes.clear();
      legs.forEach((chain, leg) -> nodes.put(chain, leg::respond));
      var expected = sideBySide(legs);

      var planner = plan();

      assertThat(planner.objection().isEmpty()).as("seed %d", seed).isEqualTo(expected.isPresent());
      if (expected.isPresent()) {
        commits++;
        expected
            .get()
            .forEach((chain, result) ->
                assertThat(planner.lastResultOf(chain).result()).isEqualTo(result));
      }
    }
    assertThat(commits).isBetween(500, 1_500);
  }

  /** Makes an xT that commits, and then may swap or drop accesses. */
  private static Map<ChainId, ToyLeg> randomLegs(Random random) {
    var chains = new ArrayList<>(List.of(A, B, C).subList(0, 2 + random.nextInt(2)));
    var programs = Stream.generate(ArrayList<Access>::new).limit(4).toList();
    for (var session = random.nextInt(10); session > 0; session--) {
      Collections.shuffle(chains, random);
      var header = header(chains.get(0), chains.get(1), session);
      programs.get((int) header.source().value()).add(write(header));
      programs.get((int) header.destination().value()).add(read(header));
    }
    var legs = new LinkedHashMap<ChainId, ToyLeg>();
    for (var chain : chains) {
      var program = programs.get((int) chain.value());
      if (!program.isEmpty() && random.nextBoolean()) {
        Collections.swap(program, random.nextInt(program.size()), random.nextInt(program.size()));
      }
      if (!program.isEmpty() && random.nextInt(6) == 0) {
        program.remove(random.nextInt(program.size()));
      }
      legs.put(
          chain, new ToyLeg(program, List.of(PLAIN, WRAPPING, CATCHING).get(random.nextInt(3))));
    }
    return legs;
  }

  private static Optional<Map<ChainId, Succeeded>> sideBySide(Map<ChainId, ToyLeg> legs) {
    var sent = new LinkedHashSet<MailboxMessage>();
    var done = new HashMap<ChainId, Succeeded>();
    for (var step = 0; step < 12; step++) {
      legs.forEach((chain, leg) -> {
        switch (leg.run(List.copyOf(sent))) {
          case Succeeded succeeded ->
              sent.addAll(done.merge(chain, succeeded, (_, it) -> it).written());
          case MissingMessage missing -> sent.addAll(missing.written());
          case Failed failed -> throw new AssertionError(failed);
        }
      });
    }
    Function<MailboxMessage, List<ChainId>> pair =
        it -> List.of(it.header().source(), it.header().destination());
    var read = done.values().stream().flatMap(leg -> leg.consumed().stream());
    var agree = read.collect(groupingBy(pair)).equals(sent.stream().collect(groupingBy(pair)));
    return agree && done.size() == legs.size() ? Optional.of(done) : Optional.empty();
  }

  private void leg(ChainId chain, Shell shell, Access... accesses) {
    nodes.put(chain, new ToyLeg(List.of(accesses), shell)::respond);
  }

  private void node(ChainId chain, Function<Round, SimulationResult> result) {
    nodes.put(chain, round -> ToyLeg.respond(result.apply(round), round));
  }

  private static SimulationResult failure(Cause cause) {
    return new Failed(new VoteRefusal(cause, ""));
  }

  private Planner plan() {
    rounds.clear();
    var planner = new Planner(List.copyOf(nodes.keySet()));
    for (var next = planner.next(); next.isPresent(); next = planner.next()) {
      var round = next.get();
      rounds.add(round);
      assertThat(rounds).hasSizeLessThan(1_000);
      planner.recordResult(round, requireNonNull(nodes.get(round.chain())).apply(round));
    }
    return planner;
  }

  /** Plans the xT, which must fail because of this rollup's leg. */
  private VoteRefusal refusal(ChainId blamed) {
    var objection = (AbortReason.VotedDown) plan().objection().orElseThrow();
    assertThat(objection.chain()).as("%s", objection).isEqualTo(blamed);
    return objection.refusal();
  }
}
