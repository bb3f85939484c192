package network.superblock.cli.command;

import java.net.URI;
import network.superblock.contracts.node.NodeClient;
import picocli.CommandLine.Option;

/** The option for the L1 node's URL. */
public final class L1Option {

  @Option(
      names = "--l1",
      paramLabel = "<url>",
      defaultValue = "${env:SUPERBLOCK_L1:-http://127.0.0.1:18545}",
      // The help does not show the actual default, because SUPERBLOCK_L1 may contain an API key.
      description = "L1's JSON-RPC (http://127.0.0.1:18545)")
  private URI url = URI.create("");

  public URI url() {
    return url;
  }

  public NodeClient node() {
    return new NodeClient("L1", "--l1", url);
  }
}
