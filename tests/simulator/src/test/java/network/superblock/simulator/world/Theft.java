package network.superblock.simulator.world;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.sequencer.domain.Sequencer;
import network.superblock.sequencer.domain.api.SequencerEffect.IssueCommand;
import network.superblock.sequencer.domain.api.SequencerInput.ClientResponded;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.CommandResponse.Unrepeatable;
import network.superblock.simulator.Parts;
import network.superblock.simulator.Plan;
import network.superblock.simulator.ethereum.Call;
import network.superblock.simulator.ethereum.Op;
import network.superblock.simulator.ethereum.Transaction;
import network.superblock.simulator.opstack.OpNode;
import network.superblock.simulator.sequencer.SequencerBrain;
import network.superblock.simulator.world.Thief.Move;
import network.superblock.xtqueue.domain.status.XtStatus;

/** One history of three rollups, in which a {@link Thief}'s xTs commit and a rewind drops them. */
final class Theft {

  private static final Bytes TOKENS = Bytes.of("B".getBytes(UTF_8));
  private static final Bytes HEIGHT = Bytes.of("H".getBytes(UTF_8));
  private static final int START_MILLIS = 5_050;

  /** Which later xTs a rollup gives up together with one that it cannot restore. */
  enum Rule {
    /** This one ships. The others are planted. */
    NONE,
    SAME_BLOCK,
    SAME_ACCOUNT,
    /**
     * Those that touch the same account here, or the books of the same token, as a trace would
     * show.
     */
    SAME_STATE,
    SAME_PAIR,
    ALL
  }

  /**
   * Holds the thief's gain and the harm to others after the rewind.
   *
   * @param gain the tokens that the thief has won, over all its accounts on all rollups
   * @param victims how many of the three honest xTs are broken
   */
  record Outcome(long gain, long victims) {}

  private final Thief thief;
  private final Rule rule;
  private final World world;
  private final Map<XtId, Move> moves = new LinkedHashMap<>();
  private final List<XtRequest> requests = new ArrayList<>();
  private final List<List<XtId>> bundles = new ArrayList<>();

  /** A rollup in {@code limits} lets only so many more tokens come in than go out. */
  Theft(long seed, Thief thief, Rule rule, Map<ChainId, Long> limits) {
    this.thief = thief;
    this.rule = rule;
    this.world =
        new World(
            Plan.quiet(seed, 3, 6).withOpRollups(2),
            rule == Rule.NONE ? Parts.SOUND : Parts.SOUND.withSequencer(this::withRule),
            Settings.SMALL.withSlowBlocks(0));
    thief.moves().forEach(move -> sign(move, limits.getOrDefault(move.to(), Long.MAX_VALUE)));
  }

  /** Runs the network with all its invariants. */
  Outcome run() {
    var before = thiefsTokens();
    world.xts().trustAllSigners();
    world.onCommit(bundles::add);
    world.stage().clock().after(START_MILLIS, () -> submitFrom(0));
    world.run();
    // Every simulated account is rich, so only this order shows that the capital was enough.
    assertThat(bundles.stream().flatMap(List::stream).filter(moves::containsKey))
        .containsExactlyElementsOf(moves.keySet());
    if (thief == Thief.ONE_BUNDLE) {
      assertThat(bundles.getFirst())
          .containsAll(moves.keySet().stream().filter(xt -> !move(xt).isHonest()).toList());
    }
    var statuses = world.xts().statuses();
    var victims =
        moves.keySet().stream()
            .filter(xt -> move(xt).isHonest() && statuses.get(xt) instanceof XtStatus.Broken);
    return new Outcome(thiefsTokens() - before, victims.count());
  }

  private void sign(Move move, long limit) {
    var paying = new ArrayList<Op>();
    var receiving = new ArrayList<Op>();
    paying.add(new Op.As(move.payer(), new Op.Burn(move.to(), TOKENS, move.amount())));
    receiving.add(new Op.As(move.receiver(), new Op.Mint(move.from(), TOKENS)));
    receiving.add(new Op.LimitInflow(limit));
    if (thief.demandsItsBlock(move)) {
      paying.add(new Op.WriteHeight(move.to(), HEIGHT));
      receiving.add(new Op.Read(move.from(), HEIGHT));
    }
    var xt = new XtRequest(List.of(leg(move.from(), paying), leg(move.to(), receiving)));
    requests.add(xt);
    moves.put(xt.id(), move);
  }

  /** Signs with a new key for each xT, because a lost leg leaves a gap in its signer's nonces. */
  private TransactionRequest leg(ChainId chain, List<Op> ops) {
    var number = 1_000 + requests.size();
    var leg =
        new Transaction(Transaction.account(number), 0, 300_000, new Call.Script(number, ops));
    return new TransactionRequest(chain, List.of(world.stage().transactions().sign(leg)));
  }

  /**
   * Submits the xTs from this position on, each as soon as it can't overtake another, and rewinds.
   */
  private void submitFrom(int position) {
    var xt = requests.get(position);
    var next = position + 1;
    // Half the tip gives the next lower rank.
    world.users().submitOnce(xt, 1 << (requests.size() - position), Duration.ofMinutes(5));
    if (next == requests.size()) {
      once(() -> requests.stream().allMatch(this::isIncluded), this::rewind);
    } else if (thief == Thief.SEVERAL_BLOCKS && thief.demandsItsBlock(move(xt.id()))) {
      once(() -> isIncluded(xt), () -> submitFrom(next));
    } else if (requests.get(next).chains().equals(xt.chains())) {
      submitFrom(next);
    } else {
      once(() -> world.invariants().committedXts().contains(xt.id()), () -> submitFrom(next));
    }
  }

  private void once(BooleanSupplier condition, Runnable action) {
    world
        .stage()
        .clock()
        .after(10, condition.getAsBoolean() ? action : () -> once(condition, action));
  }

  private boolean isIncluded(XtRequest xt) {
    return world.rollups().stream()
        .filter(rollup -> xt.chains().contains(rollup.chain()))
        .allMatch(
            rollup -> world.stage().blocks().xtsUpTo(rollup.client().head()).contains(xt.id()));
  }

  private void rewind() {
    world.rollups().stream()
        .filter(rollup -> thief.rewinding().contains(rollup.chain()))
        .forEach(rollup -> rollup.node().orElseThrow().endWindow(OpNode.FINAL_DEPTH));
  }

  private long thiefsTokens() {
    return moves.values().stream()
        .filter(move -> !move.isHonest())
        .flatMap(move -> Stream.of(move.payer(), move.receiver()))
        .distinct()
        .flatMap(account ->
            world.rollups().stream().map(it -> it.client().head().after().account(account)))
        .mapToLong(account -> account.tokens())
        .sum();
  }

  /** Plants the rule: the sequencer hears from its client that the rule's xTs have failed too. */
  private SequencerBrain withRule(Sequencer sequencer) {
    var repeats = new HashMap<Long, Repeat>();
    var givenUp = new ArrayList<XtId>();
    return SequencerBrain.changed(
        sequencer,
        input ->
            input instanceof ClientResponded(var number, var response)
                    && repeats.containsKey(number)
                ? new ClientResponded(number, applyRule(repeats.get(number), response, givenUp))
                : input,
        (_, effect) -> {
          if (effect instanceof IssueCommand(var number, Repeat repeat)) {
            repeats.put(number, repeat);
          }
          return Optional.of(effect);
        });
  }

  /** Refuses the first xT that fails or that the rule gives up, and adds it to {@code givenUp}. */
  private CommandResponse applyRule(Repeat repeat, CommandResponse response, List<XtId> givenUp) {
    var order = List.copyOf(moves.keySet());
    for (var xt : repeat.xts()) {
      var earlier = givenUp.stream().filter(it -> order.indexOf(it) < order.indexOf(xt));
      if ((response instanceof Unrepeatable failed && failed.xt().equals(xt))
          || earlier.anyMatch(it -> goesWith(it, xt, repeat))) {
        givenUp.add(xt);
        return new Unrepeatable(xt, "given up under the rule " + rule);
      }
    }
    return response;
  }

  private boolean goesWith(XtId givenUp, XtId later, Repeat repeat) {
    var here = repeat.first().chain();
    var sharesAccount = move(givenUp).accountOn(here).equals(move(later).accountOn(here));
    return switch (rule) {
      case NONE -> false;
      case SAME_BLOCK -> repeat.first().includedXts().contains(givenUp);
      case SAME_ACCOUNT -> sharesAccount;
      case SAME_STATE -> sharesAccount || move(givenUp).token() == move(later).token();
      case SAME_PAIR -> move(givenUp).partnerOf(here).equals(move(later).partnerOf(here));
      case ALL -> true;
    };
  }

  private Move move(XtId xt) {
    return requireNonNull(moves.get(xt));
  }
}
