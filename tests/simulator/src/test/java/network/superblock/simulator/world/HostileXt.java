package network.superblock.simulator.world;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.simulator.Dice;
import network.superblock.simulator.ethereum.Call;
import network.superblock.simulator.ethereum.Op;
import network.superblock.simulator.ethereum.Transaction;
import network.superblock.simulator.ethereum.Transactions;

/**
 * One kind of xT that an attacker sends. Without traits it passes one message, and commits.
 *
 * @param gas the gas limit of its second leg, which has the traits
 * @param millis for how long a slow leg computes; the gas limit must pay for that
 */
record HostileXt(long gas, int millis, Set<Trait> traits) {

  /** A property of an xT, or of the way in which it is sent. Any of them can be combined. */
  enum Trait {
    /** It fails in every simulation. If it was prepared, it has changed its behaviour since. */
    FAILS_IN_PLAN,
    FAILS_IN_BLOCK,
    /** It fails behind any other leg, in a plan and in a block. */
    FAILS_UNLESS_FIRST,
    /** It passes every plan, but commits only as the first leg of a block. */
    FAILS_IN_BLOCK_UNLESS_FIRST,
    SLOW_IN_PLAN,
    SLOW_IN_BLOCK,
    /** Its messages change in every round of a plan. */
    RESTLESS,
    /** It passes 32 messages. */
    LONG_CONVERSATION,
    /** It moves the pool only in a block, so the swaps behind it fail there. */
    GRIEFS,
    /** It moves the pool in the same way, but without a log by which a sequencer could name it. */
    GRIEFS_QUIETLY,
    /** It sponsors a transaction that cannot pay, so the node refuses each round that holds it. */
    UNFUNDED,
    /** Its tip is too low, so it waits in the queue. */
    UNDERPRICED,
    /** A quote has found its messages. An xT without this trait skips the quote. */
    PREPARED,
    /** Its sender cancels it within two seconds. */
    CANCELLED,
    /** Its deadline is at most three seconds away. */
    EXPIRES
  }

  static final long SMALL = 300_000;

  private static final int SESSION = 0;
  private static final Bytes LABEL = Bytes.of((byte) 'H');

  HostileXt(long gas, int millis, Trait... traits) {
    this(gas, millis, new TreeSet<>(List.of(traits)));
  }

  HostileXt(Trait... traits) {
    this(SMALL, 0, traits);
  }

  /** Draws an xT with up to three traits. Half of all xTs are prepared too. */
  static HostileXt draw(Dice dice) {
    var traits = new TreeSet<Trait>();
    for (var count = dice.between(0, 3); count > 0; count--) {
      traits.add(dice.pick(List.of(Trait.values())));
    }
    if (dice.chance(0.5)) {
      traits.add(Trait.PREPARED);
    }
    if (dice.chance(0.25)) {
      traits.add(dice.pick(List.of(Trait.SLOW_IN_PLAN, Trait.SLOW_IN_BLOCK)));
    }
    var gas = dice.pick(List.of(SMALL, SMALL, 1_000_000L, 2_500_000L, LegBudget.GAS_LIMITS));
    var most = Math.min(gas, LegBudget.GAS_USED) / Transaction.GAS_PER_MILLISECOND;
    return new HostileXt(gas, dice.between(50, (int) most), traits);
  }

  boolean is(Trait trait) {
    return traits.contains(trait);
  }

  /** Signs the first xT of a wallet. */
  XtRequest sign(Address wallet, List<ChainId> chains, Transactions signed) {
    var legs = new ArrayList<TransactionRequest>();
    for (var position = 0; position < chains.size(); position++) {
      var ops = new ArrayList<>(messagesOf(position, chains));
      for (var trait : traits) {
        var isOnEachLeg = trait == Trait.GRIEFS || trait == Trait.GRIEFS_QUIETLY;
        if (position == 1 || isOnEachLeg) {
          opOf(trait).ifPresent(ops::add);
        }
      }
      if (!is(Trait.SLOW_IN_BLOCK)) {
        // An attacker pays for as little of its gas limit as it can.
        ops.add(new Op.InBlock(new Op.Work(0)));
      }
      var transaction =
          new Transaction(
              wallet,
              /* nonce= */ 0,
              position == 1 ? gas : SMALL,
              new Call.Script(SESSION, ops),
              is(Trait.UNDERPRICED) ? Transaction.LOW_TIP : Transaction.BASE_FEE.times(10));
      legs.add(new TransactionRequest(chains.get(position), List.of(signed.sign(transaction))));
    }
    return new XtRequest(legs);
  }

  /** Returns the messages of a leg. Only the first two rollups exchange any. */
  private List<Op> messagesOf(int position, List<ChainId> chains) {
    if (position > 1) {
      return List.of();
    }
    var peer = chains.get(1 - position);
    if (is(Trait.RESTLESS)) {
      return List.of(new Op.Echo(peer, LABEL));
    }
    if (is(Trait.LONG_CONVERSATION)) {
      return XtKind.pingPong(position == 0, peer, 16);
    }
    return List.of(position == 0 ? new Op.Write(peer, LABEL, LABEL) : new Op.Read(peer, LABEL));
  }

  private Optional<Op> opOf(Trait trait) {
    return Optional.ofNullable(
        switch (trait) {
          case FAILS_IN_PLAN -> new Op.InPlan(new Op.Revert());
          case FAILS_IN_BLOCK -> new Op.InBlock(new Op.Revert());
          case FAILS_UNLESS_FIRST -> new Op.UnlessFirst(new Op.Revert());
          case FAILS_IN_BLOCK_UNLESS_FIRST -> new Op.InBlock(new Op.UnlessFirst(new Op.Revert()));
          case SLOW_IN_PLAN -> new Op.InPlan(new Op.Work(millis));
          case SLOW_IN_BLOCK -> new Op.InBlock(new Op.Work(millis));
          case GRIEFS -> new Op.InBlock(new Op.Count());
          case GRIEFS_QUIETLY -> new Op.InBlock(new Op.CountQuietly());
          case UNFUNDED -> new Op.Overspend();
          case RESTLESS, LONG_CONVERSATION, UNDERPRICED, PREPARED, CANCELLED, EXPIRES -> null;
        });
  }

  /** Returns the Java expression that creates this xT. */
  @Override
  public String toString() {
    var names = traits.stream().map(trait -> ", " + trait).collect(joining());
    return "new HostileXt(%d, %d%s)".formatted(gas, millis, names);
  }
}
