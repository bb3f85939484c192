package network.superblock.embedded.ethereum;

import java.net.URI;
import java.nio.file.Path;
import network.superblock.embedded.StartFailedException;

/**
 * Runs geth on loopback. It makes blocks only when the Engine API tells it to.
 *
 * @param engine the URL of the Engine API
 * @param jwtSecret the file with the secret for that API, in hex
 */
public record Geth(EthereumNode node, URI engine, Path jwtSecret) implements AutoCloseable {
  public static boolean isInstalled() {
    return NodeBinaries.ofThisProcess().findGeth().isPresent();
  }

  /**
   * Starts geth and waits until it responds.
   *
   * @throws StartFailedException if geth is missing or fails, or a port or the directory is in use
   */
  public static Geth start(GethOptions options) {
    var program = NodeBinaries.ofThisProcess().geth();
    var directory = EthereumNode.lock(options.data(), "geth");
    return directory.startOn(
        options.port(),
        rpc ->
            options
                .enginePort()
                .startOn(
                    engine -> start(new GethCommand(program, options, directory, rpc, engine))));
  }

  private static Geth start(GethCommand command) {
    var chainId = command.options().genesis().chainId();
    var node = new EthereumNode("geth", command, command.directory(), command.port(), chainId);
    return new Geth(node, command.enginePort().http(), command.jwtSecret());
  }

  @Override
  public void close() {
    node.close();
  }
}
