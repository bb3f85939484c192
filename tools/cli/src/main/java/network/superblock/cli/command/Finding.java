package network.superblock.cli.command;

/**
 * The result of one of the doctor's checks.
 *
 * @param good false makes the command fail
 * @param remedy what to do about it, empty if nothing is wrong
 */
public record Finding(String place, boolean good, String what, String remedy) {

  private static final int LONGEST = 2_000;

  /** Another team may run a sequencer, and its words must not control the operator's terminal. */
  public Finding {
    what = printable(what);
    remedy = printable(remedy);
  }

  static String printable(String text) {
    var shown = text.length() > LONGEST ? text.substring(0, LONGEST) + "..." : text;
    return shown.replaceAll("\\p{Cc}", " ");
  }

  /** Keeps the remedy only if the check has failed. */
  public static Finding of(boolean good, String place, String what, String remedy) {
    return good ? good(place, what) : bad(place, what, remedy);
  }

  public static Finding good(String place, String what) {
    return new Finding(place, true, what, "");
  }

  /** Reports a risk of a network that works: a good finding that has a remedy. */
  public static Finding warning(String place, String what, String remedy) {
    return new Finding(place, true, what, remedy);
  }

  public static Finding bad(String place, String what, String remedy) {
    return new Finding(place, false, what, remedy);
  }

  public static Finding bad(String place, String what, Exception cause) {
    return bad(place, what, String.valueOf(cause.getMessage()));
  }
}
