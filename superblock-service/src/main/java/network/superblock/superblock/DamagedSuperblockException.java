package network.superblock.superblock;

import network.superblock.protocol.SuperblockNumber;
import org.springframework.core.NestedExceptionUtils;

/** A superblock's rows cannot be read. Only an operator can repair them. */
public final class DamagedSuperblockException extends RuntimeException {

  private final long number;
  private final String reason;

  public DamagedSuperblockException(SuperblockNumber number, RuntimeException cause) {
    super("superblock " + number + " cannot be read", cause);
    this.number = number.value();
    this.reason =
        "its stored data cannot be read: "
            + NestedExceptionUtils.getMostSpecificCause(cause).getMessage();
  }

  public String reason() {
    return reason;
  }

  public SuperblockNumber number() {
    return new SuperblockNumber(number);
  }
}
