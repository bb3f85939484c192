package network.superblock.bench.attacks;

import java.time.Duration;
import java.util.Locale;

/** Names the ways in which an {@link Attacker} tries to take the rollups' time without paying. */
enum Attack {
  MESSAGES("two established wallets spoil blocks with 32 messages", 2, 250),
  MODEXP("new wallets burn 2^24 gas in modexp, but not in a plan", 300, 200),
  UNFUNDED("20 new keys a second without funds offer a tip of 2^50", 1_200, 50),
  TWO_FACED("1,000 funded keys pass every plan and then fail", 1_000, 30);

  private final String description;
  private final int wallets;
  private final long pauseMillis;

  Attack(String description, int wallets, long pauseMillis) {
    this.description = description;
    this.wallets = wallets;
    this.pauseMillis = pauseMillis;
  }

  String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  String description() {
    return description;
  }

  /** Says how many wallets take turns. */
  int wallets() {
    return wallets;
  }

  /** Returns the time between two xTs of the attack. */
  Duration pause() {
    return Duration.ofMillis(pauseMillis);
  }

  /** Says whether the attack fills the line that honest newcomers have to share. */
  boolean crowdsNewcomers() {
    return switch (this) {
      case MODEXP, TWO_FACED -> true;
      case MESSAGES, UNFUNDED -> false;
    };
  }
}
