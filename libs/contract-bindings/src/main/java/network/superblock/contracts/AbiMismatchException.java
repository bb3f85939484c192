package network.superblock.contracts;

/** Data does not match the contract's ABI. Usually the contract's address is wrong. */
public final class AbiMismatchException extends RuntimeException {

  AbiMismatchException(String message) {
    super(message);
  }
}
