package network.superblock.preconfirmation.api;

import network.superblock.preconfirmation.validation.ValidationReason;
import org.jspecify.annotations.Nullable;

/** The reason why an operation of the node failed. */
public abstract sealed class SdkException extends RuntimeException {

  private SdkException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** The node refuses to publish the message. */
  public static final class Validation extends SdkException {
    private final ValidationReason reason;

    /** {@code reason} names the rule that the message breaks. */
    public Validation(ValidationReason reason, String detail) {
      super(reason.label() + ": " + detail, null);
      this.reason = reason;
    }

    public ValidationReason reason() {
      return reason;
    }
  }

  /** The transport failed. */
  public static final class Network extends SdkException {
    public Network(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** The storage failed. The write may or may not have happened. */
  public static final class Storage extends SdkException {
    public Storage(String message, @Nullable Throwable cause) {
      super(message, cause);
    }

    /** Returns the message and its cause, because outages are logged without a stack trace. */
    public String describe() {
      return getMessage() + ": " + getCause();
    }
  }

  /** The peer did not respond in time. */
  public static final class Timeout extends SdkException {
    public Timeout(String message) {
      super(message, null);
    }
  }

  /** A bounded queue is full: nothing was done, try again later. */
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

  /** The node is stopped. */
  public static final class Shutdown extends SdkException {
    public Shutdown() {
      super("the node is stopped", null);
    }
  }

  /** No suitable peer is connected. */
  public static final class MissingPeer extends SdkException {
    public MissingPeer(String message) {
      super(message, null);
    }
  }

  /** The peer does not have what was asked for. */
  public static final class MissingData extends SdkException {
    public MissingData(String message) {
      super(message, null);
    }
  }

  /** A worker of the node ended abnormally. */
  public static final class Join extends SdkException {
    public Join(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** A setting is wrong, or settings contradict each other. */
  public static final class Config extends SdkException {
    public Config(String message) {
      super(message, null);
    }
  }
}
