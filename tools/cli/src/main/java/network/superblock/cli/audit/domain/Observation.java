package network.superblock.cli.audit.domain;

import java.util.Locale;

/**
 * One result of an audit. See docs/rollups/audit.md.
 *
 * @param text a description in full sentences. Any text that came from a node is sanitized
 */
public record Observation(Kind kind, String text) {

  /** The severity of an audit result. */
  public enum Level {
    /** The severity of an audit result that shows a violation of the network's guarantees. */
    FINDING,
    /** The severity of an audit result that says a check could not be performed. */
    UNCHECKED,
    /** The severity of an audit result that is only informational: honest networks cause it too. */
    NOTE
  }

  /** The kinds of audit result. Do not rename them: scripts and alerts match on these names. */
  public enum Kind {
    SPLIT_XT(Level.FINDING),
    BROKEN_XT(Level.FINDING),
    ROOTS_DIFFER(Level.FINDING),
    HALF_RESET(Level.FINDING),
    HEAD_OFF_CHAIN(Level.FINDING),
    WRONG_ROOTS(Level.FINDING),
    TWO_HEADS(Level.FINDING),
    DEFICIT(Level.FINDING),
    UNREAD(Level.UNCHECKED),
    STALLED(Level.UNCHECKED),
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

    /** Returns the name of this kind of audit result as users see it: {@code split-xt}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
