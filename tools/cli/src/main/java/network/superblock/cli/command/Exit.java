package network.superblock.cli.command;

/** The exit codes of every command. */
public final class Exit {

  public static final int OK = 0;

  /** The exit code if something was not found, a request was rejected or a check failed. */
  public static final int NO = 1;

  /** The exit code if an option or argument is invalid. */
  public static final int USAGE = 2;

  /** The exit code if a Kafka broker or a service does not respond. */
  public static final int UNREACHABLE = 3;

  private Exit() {}
}
