package network.superblock.cli.command;

import picocli.CommandLine.Option;

/** Limits the length of a list. */
public final class LimitOption {

  @Option(names = "--limit", paramLabel = "<number>", description = "the most items to list (20)")
  private int limit = 20;

  public int value() {
    return limit;
  }
}
