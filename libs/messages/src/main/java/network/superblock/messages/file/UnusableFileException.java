package network.superblock.messages.file;

/** A user's file cannot be used. The message names the file and the cause, and is safe to show. */
public final class UnusableFileException extends IllegalArgumentException {

  UnusableFileException(String message) {
    super(message);
  }
}
