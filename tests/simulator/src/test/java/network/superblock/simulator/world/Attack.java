package network.superblock.simulator.world;

import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The ways in which four callers try to starve the others for a minute. */
enum Attack {
  /** Eight wallets with reputation each send one xT that is slow only in its trial. */
  SLOW_TRIALS,
  /** The same, with messages that never settle. */
  RESTLESS_PLANS,
  /** Thirty wallets with reputation, one after the other, send an xT that fails only in a block. */
  SPENT_REPUTATION,
  /** Two wallets keep sending xTs of 32 messages. */
  LONG_CONVERSATIONS,
  /** Every four seconds a new wallet's xT fails only in a block. */
  RARE_FAILURES,
  /** Five such xTs come each second. */
  FLOOD_OF_FAILURES,
  /** Each second a paying xT moves the pool only in a block. */
  GRIEFERS,
  /** The same leaves no log, so the votes blame its victims. */
  QUIET_GRIEFERS,
  /** More good xTs than the network can take try to make it refuse the others. */
  HOLDING_THE_DOOR;

  private static final int CALLERS = 4;

  Arrivals on(Arrivals scene) {
    switch (this) {
      case SLOW_TRIALS -> send(scene, scene::walletWithReputation, XtKind.SLOW_IN_BLOCK, 8, 0);
      case RESTLESS_PLANS -> send(scene, scene::walletWithReputation, XtKind.RESTLESS, 8, 0);
      case SPENT_REPUTATION ->
          send(scene, scene::walletWithReputation, XtKind.FAILING_IN_BLOCK, 30, 2);
      case LONG_CONVERSATIONS ->
          IntStream.range(0, 2)
              .mapToObj(scene::walletWithReputation)
              .forEach(wallet -> scene.at(0, () -> keepTalking(wallet)));
      case RARE_FAILURES -> send(scene, scene::walletOf, XtKind.FAILING_IN_BLOCK, 15, 4);
      case FLOOD_OF_FAILURES -> send(scene, scene::walletOf, XtKind.FAILING_IN_BLOCK, 300, 0.2);
      case GRIEFERS -> send(scene, scene::walletOf, XtKind.GRIEFING, 60, 1);
      case QUIET_GRIEFERS -> send(scene, scene::walletOf, XtKind.GRIEFING_QUIETLY, 60, 1);
      case HOLDING_THE_DOOR -> send(scene, scene::walletOf, XtKind.PING_PONG, 1_200, 0.05);
    }
    return scene;
  }

  private static void send(
      Arrivals scene,
      IntFunction<Arrivals.Wallet> wallets,
      XtKind kind,
      int count,
      double secondsApart) {
    for (var i = 0; i < count; i++) {
      var wallet = wallets.apply(i % CALLERS);
      scene.at(i * secondsApart, () -> wallet.send(kind, () -> {}));
    }
  }

  private static void keepTalking(Arrivals.Wallet wallet) {
    wallet.send(XtKind.LONG_CONVERSATION, () -> keepTalking(wallet));
  }
}
