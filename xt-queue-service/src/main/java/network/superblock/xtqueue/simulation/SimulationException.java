package network.superblock.xtqueue.simulation;

/** A simulation ended without a prediction. */
public final class SimulationException extends RuntimeException {

  /** The names are the values of a metric's tag. */
  public enum Kind {
    SEQUENCER_SILENT,
    SEQUENCER_DECLINED,
    TOO_DEEP,
    TOO_SLOW,
    BUSY
  }

  private final Kind kind;

  SimulationException(Kind kind, String detail) {
    super(detail);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}
