package network.superblock.preconfirmation.api;

import network.superblock.preconfirmation.validation.ValidationReason;
import org.jspecify.annotations.Nullable;

/** The reason why an operation of a preconfirmation gossip node failed. */
public abstract sealed class SdkException extends RuntimeException {

  private SdkException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** A preconfirmation or transaction list failed validation, so it was not published. */
  public static final class Validation extends SdkException {
    private final ValidationReason reason;

    /** Creates the exception for a gossip message that violates the given validation rule. */
    public Validation(ValidationReason reason, String detail) {
      super(reason.label() + ": " + detail, null);
      this.reason = reason;
    }

    public ValidationReason reason() {
      return reason;
    }
  }

  /** A network operation failed in the libp2p transport. */
  public static final class Network extends SdkException {
    public Network(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** The preconfirmation storage failed. A write may or may not have taken effect. */
  public static final class Storage extends SdkException {
    public Storage(String message, @Nullable Throwable cause) {
      super(message, cause);
    }

    /** Returns the exception's message and cause, for logging without a stack trace. */
    public String describe() {
      return getMessage() + ": " + getCause();
    }
  }

  /** A preconfirmation request or publication timed out. */
  public static final class Timeout extends SdkException {
    public Timeout(String message) {
      super(message, null);
    }
  }

  /** A queue or the storage of the gossip node is full. Try the operation again later. */
  public static final class Backpressure extends SdkException {
    public Backpressure(String message) {
      super(message, null);
    }
  }

  /** A peer's response violates the protocol. */
  public static final class Decode extends SdkException {
    public Decode(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** An operation failed because the gossip node has been shut down. */
  public static final class Shutdown extends SdkException {
    public Shutdown() {
      super("the node is stopped", null);
    }
  }

  /** A request could not be sent, because no peer that can serve it is connected. */
  public static final class MissingPeer extends SdkException {
    public MissingPeer(String message) {
      super(message, null);
    }
  }

  /** The peer does not have the requested data, such as a block's transaction list. */
  public static final class MissingData extends SdkException {
    public MissingData(String message) {
      super(message, null);
    }
  }

  /** A worker thread of the gossip node terminated abnormally. */
  public static final class Join extends SdkException {
    public Join(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** The gossip node's settings are invalid or contradict each other. */
  public static final class Config extends SdkException {
    public Config(String message) {
      super(message, null);
    }
  }
}
