package network.superblock.runtime.execution;

import network.superblock.runtime.lifecycle.UnavailableException;

/** The execution client will not do its work before a person has changed a setting. */
public final class WrongClientException extends UnavailableException {

  private static final long serialVersionUID = 1;

  private final Fault fault;

  /** Alerts name this fault. */
  public enum Fault {
    /** It does not accept our token. */
    WRONG_SECRET,
    /** It runs another chain. */
    WRONG_CHAIN,
    /** It does not know a method that is needed. */
    MISSING_METHOD
  }

  /** The message tells an operator what is wrong and what to do. */
  public WrongClientException(Fault fault, String message) {
    super(message);
    this.fault = fault;
  }

  public Fault fault() {
    return fault;
  }
}
