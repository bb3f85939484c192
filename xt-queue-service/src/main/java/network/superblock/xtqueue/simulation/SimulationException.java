package network.superblock.xtqueue.simulation;

import network.superblock.ethereum.ChainId;
import network.superblock.xtqueue.admission.Overload;

/** A simulation ended without a prediction. */
public final class SimulationException extends RuntimeException {

  /** The causes of a failed simulation. The names are used as metric tag values. */
  public enum Kind {
    SEQUENCER_UNRESPONSIVE,
    SEQUENCER_DECLINED,
    PLANNING_NODE_UNAVAILABLE,
    TOO_SLOW,
    /** Too many xTs are waiting for the requested rollups. */
    OVERLOADED,
    /** Too many simulation requests are already queued. */
    BACKLOG_TOO_LONG
  }

  private final Kind kind;

  SimulationException(Kind kind, String detail) {
    super(detail);
    this.kind = kind;
  }

  public static SimulationException overloaded() {
    return new SimulationException(Kind.OVERLOADED, Overload.DETAIL);
  }

  static SimulationException at(ChainId chain, Kind kind, String detail) {
    return new SimulationException(kind, "The sequencer of chain " + chain + ": " + detail);
  }

  public Kind kind() {
    return kind;
  }
}
