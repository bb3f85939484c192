package network.superblock.cli.command;

/** The exit codes of every command. */
public final class Exit {

  public static final int OK = 0;

  /** A negative result: not found, rejected, or a check found a problem. */
  public static final int NO = 1;

  /** An option or argument is invalid. */
  public static final int USAGE = 2;

  /** A broker or a service does not respond. */
  public static final int UNREACHABLE = 3;

  private Exit() {}
}
