package network.superblock.devnet.cli;

import java.io.PrintWriter;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import network.superblock.protocol.UntrustedText;

/** Prints lines to the terminal, optionally with a timestamp. Thread-safe. */
record Terminal(PrintWriter out, InstantSource time) {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

  Instant now() {
    return time.instant();
  }

  void say(String text) {
    say(now(), text);
  }

  void say(Instant then, String text) {
    line(TIME.format(then) + "  " + text);
  }

  synchronized void line(String text) {
    out.println(UntrustedText.escape(text));
    out.flush();
  }
}
