package network.superblock.simulator.world;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.CallerName;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.simulator.Dice;
import network.superblock.simulator.ethereum.Transaction;
import network.superblock.simulator.world.HostileXt.Trait;

/**
 * An attacker who sends each xT from a new wallet, during the measured minute of {@link Arrivals}.
 *
 * @param callers how many IP addresses or API keys it uses in turn
 * @param reputation the most reputation of its wallets, which have between this and just enough to
 *     cover an xT; zero if they have none
 * @param burst how many xTs it sends at once
 * @param seconds the time between two bursts
 * @param xts the kinds of xT that it sends in turn
 */
record Attacker(
    Access access, int callers, long reputation, int burst, double seconds, List<HostileXt> xts) {

  /** How the attacker's requests reach the queue. */
  enum Access {
    /** It has IP addresses. A relayer with the role {@code relay} passes these on. */
    ADDRESSES,
    API_KEYS,
    /** It is a user of the honest app, or of a relayer that lacks the role {@code relay}. */
    HONEST_CALLER
  }

  /** An attacker with at most this many IP addresses has few. */
  static final int FEW = 4;

  private static final int FIRST_WALLET = 100_000;

  static Attacker draw(Dice dice) {
    var access =
        dice.chance(0.8)
            ? Access.ADDRESSES
            : dice.pick(List.of(Access.API_KEYS, Access.HONEST_CALLER));
    var hasMany = access == Access.ADDRESSES && dice.chance(0.5);
    var burst = dice.pick(List.of(1, 1, 1, 4, 30));
    var perSecond = dice.pick(List.of(0.25, 0.5, 1.0, 2.0, 5.0, 20.0));
    return new Attacker(
        access,
        hasMany ? dice.pick(List.of(6, 16, 100, 1_000)) : dice.pick(List.of(1, 2, FEW, FEW)),
        dice.chance(0.5) ? 0 : dice.pick(List.of(1L, 10_000_000L, Arrivals.MAX_REPUTATION)),
        burst,
        burst / perSecond,
        Stream.generate(() -> HostileXt.draw(dice)).limit(dice.between(1, 2)).toList());
  }

  /** Schedules the attack on these rollups. */
  void attack(Arrivals scene, List<ChainId> chains, Dice dice) {
    var sent = 0;
    for (var second = 0.0; second < Arrivals.SECONDS; second += seconds) {
      for (var i = 0; i < burst; i++, sent++) {
        var kind = xts.get(sent % xts.size());
        var wallet = Transaction.account(FIRST_WALLET + sent);
        var xt = kind.sign(wallet, chains, scene.world().stage().transactions());
        var caller = callerOf(sent / xts.size() % callers, scene);
        if (reputation > 0) {
          scene.grant(wallet, chains, LegBudget.gasLimitOf(xt), reputation);
        }
        // Some moments within a block suit an attacker better than others.
        var delay = dice.between(0, 999) / 1e3;
        scene.at(second + delay, () -> send(kind, xt, caller, scene.world(), dice));
      }
    }
  }

  private CallerName callerOf(int number, Arrivals scene) {
    return switch (access) {
      case ADDRESSES -> new CallerName.IpAddress("attacker-" + number);
      case API_KEYS -> new CallerName.ApiKey("attacker-" + number);
      case HONEST_CALLER -> scene.sharedCallers().get(number % scene.sharedCallers().size());
    };
  }

  private static void send(
      HostileXt kind, XtRequest xt, CallerName caller, World world, Dice dice) {
    var queue = world.xts();
    if (world.isCalm() || !queue.overload().admitsXt(xt, caller)) {
      return;
    }
    // If the queue refuses the quote, the attacker submits the xT without one.
    if (kind.is(Trait.PREPARED) && queue.overload().admitsQuote(xt.chains(), caller)) {
      queue.prepare(xt.id(), world.stage().transactions().scriptedWrites(xt));
    }
    var lifetime =
        kind.is(Trait.EXPIRES) ? Duration.ofSeconds(dice.between(2, 3)) : Arrivals.LIFETIME;
    // The attacker outbids every honest user, because an xT that aborts pays nothing.
    world.users().submitOnce(xt, caller, Integer.MAX_VALUE, lifetime);
    if (kind.is(Trait.CANCELLED)) {
      world.stage().clock().after(dice.between(0, 2_000), () -> queue.cancel(xt.id()));
    }
  }

  /** Returns the Java expression that creates this attacker. */
  @Override
  public String toString() {
    return "new Attacker(%s, %d, %d, %d, %s, List.of(%s))"
        .formatted(
            access,
            callers,
            reputation,
            burst,
            seconds,
            xts.stream().map(String::valueOf).collect(joining(", ")));
  }
}
