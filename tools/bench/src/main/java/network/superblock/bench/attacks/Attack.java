package network.superblock.bench.attacks;

import java.time.Duration;
import java.util.Locale;

/**
 * The ways in which an {@link Attacker} tries to waste the rollups' time. Only orders are quoted,
 * by the relayer.
 */
public enum Attack {
  SLOW_TRIAL("eight wallets with reputation are slow only in the trial", 8, 250, 5_000_000),
  UNSETTLED("eight wallets with reputation have messages that never converge", 8, 250, 2_000_000),
  SLOW_ORDERS("eight orders of one caller are slow only in the trial", 8, 250, 0),
  MESSAGES("two wallets with reputation make blocks fail with 32 messages", 2, 250, 10_000_000),
  POOL("a paying xT a second moves the pool only in a block", 4, 1_000, 5_000_000),
  MODEXP("five new wallets a second are slow only in the trial", 300, 200, 0),
  UNFUNDED("20 new keys a second without funds offer a tip of 2^50", 1_200, 50, 0),
  TWO_FACED("1,000 funded keys pass every plan and then fail", 1_000, 30, 0),
  UNQUOTED("20 new wallets a second skip the quote, and use too much gas in the plan", 800, 50, 0),
  FIRST_ONLY("heavy xTs of one caller each commit only as the first of a block", 60, 50, 0),
  UNFUNDED_SPONSORED("48 wallets with reputation sponsor keys without ether", 48, 50, 1_000_000);

  private final String description;
  private final int wallets;
  private final long pauseMillis;
  private final long reputation;

  Attack(String description, int wallets, long pauseMillis, long reputation) {
    this.description = description;
    this.wallets = wallets;
    this.pauseMillis = pauseMillis;
    this.reputation = reputation;
  }

  String description() {
    return description;
  }

  /** Returns the number of attacking wallets, which are used round-robin. */
  int wallets() {
    return wallets;
  }

  /** Returns the number of API keys across which the wallets are spread. */
  int callers() {
    return this == SLOW_ORDERS || this == FIRST_ONLY ? 1 : 4;
  }

  /** Returns the interval between the attacker's submissions. */
  Duration pause() {
    return Duration.ofMillis(pauseMillis);
  }

  /** Returns the gas that each attacker wallet spends first, to earn reputation with the queue. */
  long reputation() {
    return reputation;
  }

  boolean isFunded() {
    return this != UNFUNDED && this != SLOW_ORDERS;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
