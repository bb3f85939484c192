package network.superblock.cli.audit.domain;

import java.util.Locale;

/**
 * One result of an audit. See docs/rollups/audit.md.
 *
 * @param text says in whole sentences what has happened. It holds no words that a node has chosen,
 *     except cleaned ones
 */
public record Observation(Kind kind, String text) {

  /** Says what an observation means for the audit's result. */
  public enum Level {
    /** A promise of the network is broken. */
    FINDING,
    /** The audit could not check something. */
    UNCHECKED,
    /** Something differs, and an honest network can be the cause. */
    NOTE
  }

  /** Scripts and alerts rely on these names. */
  public enum Kind {
    SPLIT_XT(Level.FINDING),
    BROKEN_XT(Level.FINDING),
    ROOTS_DIFFER(Level.FINDING),
    HALF_RESET(Level.FINDING),
    HEAD_OFF_CHAIN(Level.FINDING),
    WRONG_ROOTS(Level.FINDING),
    TWO_HEADS(Level.FINDING),
    HOLE(Level.FINDING),
    UNREAD(Level.UNCHECKED),
    STANDS_STILL(Level.UNCHECKED),
    UNCHECKED_HEAD(Level.UNCHECKED),
    UNCHECKED_PAIR(Level.UNCHECKED),
    UNCHECKED_TOKENS(Level.UNCHECKED),
    SURPLUS(Level.NOTE),
    BEHIND(Level.NOTE),
    REWIND(Level.NOTE),
    REPLAYED_REWIND(Level.NOTE),
    RESET(Level.NOTE),
    ROLLBACK(Level.NOTE),
    NO_ROOTS(Level.NOTE),
    NO_URL(Level.NOTE);

    private final Level level;

    Kind(Level level) {
      this.level = level;
    }

    public Level level() {
      return level;
    }

    /** Returns the name that users see, such as {@code split-xt}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
