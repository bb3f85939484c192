package network.superblock.xtqueue.trace;

/** A trace could not be made. The message is safe to show to the user. */
public final class TraceException extends RuntimeException {

  /** The causes of a missing trace. */
  public enum Kind {
    /** The queue has no trace node for a rollup. */
    DISABLED,
    /** A trace node has failed, or has returned too much or malformed data. */
    NODE_FAILED
  }

  private final Kind kind;

  TraceException(Kind kind, String detail) {
    super(detail);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}
