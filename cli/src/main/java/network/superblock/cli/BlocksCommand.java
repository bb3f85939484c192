package network.superblock.cli;

import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows a chain's blocks. */
@Command(
    name = "blocks",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Shows one stored block of a chain, or its newest ones.")
final class BlocksCommand extends Shown implements Callable<Integer> {

  @Parameters(index = "0", paramLabel = "<chain id>", description = "the rollup")
  private long chain;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "<block>",
      description = "a number, a hash, or 'latest'; omit it to list the newest")
  private String name = "";

  @Option(
      names = "--limit",
      paramLabel = "<number>",
      defaultValue = "20",
      description = "the most items to list (${DEFAULT-VALUE})")
  private int limit = 20;

  @Override
  public Integer call() {
    var path = "/api/v1/chains/" + chain + "/blocks";
    var found =
        services().blockStore().get(name.isEmpty() ? path + "?limit=" + limit : path + "/" + name);
    if (name.isEmpty() && found.path("items").isEmpty()) throw nothingOf(chain);
    answer().print(found);
    return Exit.OK;
  }

  /** A chain without blocks is mostly a mistyped one. */
  private RefusedException nothingOf(long chain) {
    var known =
        services()
            .slot()
            .get("/api/v1/rollups")
            .path("rollups")
            .valueStream()
            .map(rollup -> rollup.path("chainId").asString())
            .collect(Collectors.joining(", "));
    return new RefusedException(
        "there are no blocks of chain %d; the network's rollups are %s".formatted(chain, known));
  }
}
