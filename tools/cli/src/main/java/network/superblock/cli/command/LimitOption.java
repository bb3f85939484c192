package network.superblock.cli.command;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Limits the length of a list. */
public final class LimitOption {

  @Option(names = "--limit", paramLabel = "<number>", description = "the most items to list (20)")
  private int limit = 20;

  /** Returns the path of one item, or of the newest items if none is named. */
  public String path(String list, @Nullable String item) {
    return item == null ? list + "?limit=" + limit : list + "/" + item;
  }
}
