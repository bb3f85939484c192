package network.superblock.cli.rollup;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.api.slot.RollupReport;
import network.superblock.cli.command.NetworkOption;
import network.superblock.cli.command.RefusedException;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that find a rollup's bridges and its partners. */
final class BridgeOptions {

  @Option(
      names = "--mailbox",
      paramLabel = "<address>",
      description = "the mailbox, which gives the bridge's address; default: query --url")
  private @Nullable Address mailbox;

  @Mixin private NetworkOption network = new NetworkOption();

  /** Parses an amount in a token's smallest unit. */
  static final class Amount implements ITypeConverter<BigInteger> {
    @Override
    public BigInteger convert(String text) {
      if (!text.matches("\\d{1,77}")) {
        throw new TypeConversionException("write a whole number, in the token's smallest unit");
      }
      return new BigInteger(text);
    }
  }

  /**
   * Lists the network's rollups. One that has left may still have funds in its partners' bridges.
   */
  List<ChainId> registeredRollups() {
    return rollups().map(RollupReport::chainId).toList();
  }

  List<ChainId> activeRollups() {
    return rollups().filter(RollupReport::active).map(RollupReport::chainId).toList();
  }

  private Stream<RollupReport> rollups() {
    return network
        .service("slot-service")
        .call(client -> client.slots().registry())
        .rollups()
        .stream();
  }

  NodeClient nodeOf(ChainId chain) {
    return RollupCommand.nodeOf(chain, network);
  }

  Address mailboxAt(NodeClient node) {
    return mailbox != null
        ? mailbox
        : RollupCommand.findRollup(node.chain(), network)
            .map(RollupReport::mailbox)
            .orElseThrow(() -> new RefusedException("the network has no rollup " + node.chain()));
  }
}
