package network.superblock.cli.command;

import picocli.CommandLine.Option;

/** The option for the maximum number of items to list. */
public final class LimitOption {

  @Option(
      names = "--limit",
      paramLabel = "<number>",
      description = "the maximum number of items to list (20)")
  private int limit = 20;

  public int value() {
    return limit;
  }
}
