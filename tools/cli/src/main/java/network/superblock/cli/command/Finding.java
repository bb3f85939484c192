package network.superblock.cli.command;

import com.fasterxml.jackson.annotation.JsonIgnore;
import network.superblock.protocol.Redaction;

/**
 * The result of one check of the {@code doctor} command.
 *
 * @param good false makes the command fail
 * @param remedy the suggested fix, empty if nothing is wrong
 */
public record Finding(String subject, boolean good, String what, String remedy) {

  private static final int MAX_LENGTH = 2_000;

  /**
   * Redacts URLs, and strips control characters so that a remote sequencer cannot inject terminal
   * escapes.
   */
  public Finding {
    subject = Redaction.ofText(subject);
    what = printable(what);
    remedy = printable(remedy);
  }

  static String printable(String text) {
    var safe = Redaction.ofText(text);
    var shown = safe.length() > MAX_LENGTH ? safe.substring(0, MAX_LENGTH) + "..." : safe;
    return shown.replaceAll("\\p{Cc}", " ");
  }

  /** Returns whether the check passed without a warning. */
  @JsonIgnore
  public boolean isOk() {
    return good && remedy.isEmpty();
  }

  /** Creates the result of a health check, with the suggested fix only if the check failed. */
  public static Finding of(boolean good, String subject, String what, String remedy) {
    return good ? good(subject, what) : bad(subject, what, remedy);
  }

  public static Finding good(String subject, String what) {
    return new Finding(subject, true, what, "");
  }

  /** Creates a warning, which suggests a remedy but does not fail the command. */
  public static Finding warning(String subject, String what, String remedy) {
    return new Finding(subject, true, what, remedy);
  }

  public static Finding bad(String subject, String what, String remedy) {
    return new Finding(subject, false, what, remedy);
  }

  public static Finding bad(String subject, String what, Exception cause) {
    return bad(subject, what, String.valueOf(cause.getMessage()));
  }
}
