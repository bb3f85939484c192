package network.superblock.cli.xt;

import network.superblock.api.Page;
import network.superblock.cli.command.LimitOption;
import network.superblock.cli.command.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select one page of a list. */
final class PageOptions {

  @Mixin private LimitOption limit = new LimitOption();

  @Option(names = "--cursor", paramLabel = "<text>", description = "continue an earlier list")
  private @Nullable String cursor;

  int limit() {
    return limit.value();
  }

  @Nullable String cursor() {
    return cursor;
  }

  /** Prints a page, and says how to get the next one. */
  void print(Page<?> page, Output output) {
    output.print(page);
    if (page.next() != null && !output.isJson()) {
      output.note("There may be more. Add --cursor " + page.next());
    }
  }
}
