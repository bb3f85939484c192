package network.superblock.devnet.demo;

import java.math.BigInteger;
import java.util.Locale;
import java.util.stream.Stream;
import network.superblock.protocol.queue.StatusName;

/** The demo xTs between two rollups, A and B, by their names on the command line. */
public enum Demo {
  /** A demo xT with a cyclic dependency: each leg needs the other leg's message. */
  PINGPONG("A sends PING and B replies PONG"),
  BRIDGE("the bridge wraps 5 GOLD of A, and a reserve exchanges them for B's GOLD"),
  BRIDGE_NO_FUNDS("the user bridges too many tokens, so the xT aborts"),
  RELAY("A and B pass a message back and forth in four hops"),
  RECEIVE_WITHOUT_SEND("B waits for a message that A never writes, so the xT aborts"),
  UNREAD_WRITE("A writes a message that B does not read, so the xT aborts"),
  OUT_OF_ORDER("B reads A's messages in another order, so the xT aborts"),
  NON_PARTICIPANT("A writes to a chain outside the xT, so the xT aborts");

  /** The amount that the bridge demo transfers, in the token's smallest unit. */
  public static final BigInteger BRIDGED = BigInteger.valueOf(5_000_000_000_000_000_000L);

  private final String description;

  Demo(String description) {
    this.description = description;
  }

  /** Returns the final status that this demo xT reaches on a healthy network. */
  public StatusName end() {
    return switch (this) {
      case PINGPONG, BRIDGE, RELAY -> StatusName.FINALIZED;
      case BRIDGE_NO_FUNDS, RECEIVE_WITHOUT_SEND, UNREAD_WRITE, OUT_OF_ORDER, NON_PARTICIPANT ->
          StatusName.ABORTED;
    };
  }

  /** Returns the demo's name on the command line, such as {@code bridge-no-funds}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public String description() {
    return description;
  }

  /**
   * Returns the demo with the given command-line name.
   *
   * @throws IllegalArgumentException if there is none; the message lists the valid names
   */
  public static Demo named(String name) {
    var names = Stream.of(values()).map(Demo::toString).toList();
    if (!names.contains(name)) {
      throw new IllegalArgumentException("no demo '" + name + "'; choose one of " + names);
    }
    return values()[names.indexOf(name)];
  }
}
