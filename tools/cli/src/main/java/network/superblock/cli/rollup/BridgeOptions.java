package network.superblock.cli.rollup;

import java.math.BigInteger;
import java.net.URI;
import network.superblock.api.slot.RollupReport;
import network.superblock.cli.command.NetworkOption;
import network.superblock.cli.command.RefusedException;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that select a token in one rollup's bridge. */
final class BridgeOptions {

  @Option(
      names = "--token",
      required = true,
      paramLabel = "<address>",
      description = "its address on the rollup of --node; the zero address for ether")
  private Address token = Address.ZERO;

  @Option(names = "--node", required = true, description = "the rollup's JSON-RPC")
  private URI url = URI.create("");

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

  Address token() {
    return token;
  }

  NodeClient node() {
    return new NodeClient("the rollup", "--node", url);
  }

  Address mailboxAt(NodeClient node) {
    return mailbox != null
        ? mailbox
        : RollupCommand.findRollup(node.chain(), network)
            .map(RollupReport::mailbox)
            .orElseThrow(() -> new RefusedException("the network has no rollup " + node.chain()));
  }
}
