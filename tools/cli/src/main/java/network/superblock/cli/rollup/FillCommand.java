package network.superblock.cli.rollup;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.RollupBridges;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Donates tokens to cover a deficit in the bridge's collateral. See docs/rollups/repair.md. */
@Command(
    name = "fill",
    description = {
      "Donates tokens to the bridge on their home rollup, to fill a deficit that 'audit' shows.",
      "Nobody pays them back. It refuses more than the deficit, because a surplus stays frozen."
    })
final class FillCommand implements Callable<Integer> {

  @Option(
      names = "--token",
      required = true,
      paramLabel = "<address>",
      description = "its address on the rollup of --node; the zero address for ether")
  private Address token = Address.ZERO;

  @Option(names = "--node", required = true, description = "the rollup's JSON-RPC")
  private URI url = URI.create("");

  @Option(
      names = "--partner-node",
      required = true,
      paramLabel = "<url>",
      description = "the JSON-RPC of the rollup that has the wrappers")
  private URI partnerUrl = URI.create("");

  @Option(
      names = "--amount",
      required = true,
      converter = BridgeOptions.Amount.class,
      description = "in the token's smallest unit")
  private BigInteger amount = BigInteger.ZERO;

  @Option(names = "--key-file", required = true, description = "any key that has the tokens")
  private Path keyFile = Path.of("");

  @Mixin private BridgeOptions options = new BridgeOptions();
  @Mixin private Output output = new Output();

  private record Deficit(AppContracts version, BigInteger amount) {}

  @Override
  public Integer call() throws IOException {
    var key = KeyFiles.read(keyFile);
    var home = new NodeClient("the rollup", "--node", url);
    var partner = new NodeClient("the partner", "--partner-node", partnerUrl);
    var version = select(home, partner, AppContracts.all(options.mailboxAt(home)));
    var bridge = version.bridge();
    var isEther = token.equals(Address.ZERO);
    if (!isEther) {
      approve(home, key, bridge);
    }
    // Read the sender's nonce first and the bridge's collateral deficit second, so a rerun cannot
    // pay twice. An earlier payment has then either reduced the deficit, or has the same nonce.
    var nonce = home.minedNonce(key.address());
    select(home, partner, List.of(version));
    var fill = BridgeContract.fill(partner.chain(), token, amount);
    var sent =
        home.transact(key, nonce, Optional.of(bridge), isEther ? new Wei(amount) : Wei.ZERO, fill);
    output.say("transaction", sent.toString());
    output.say("deficit", deficit(home, partner, version).toString());
    return Exit.OK;
  }

  /**
   * Selects the version of the bridge with the smallest deficit that takes the whole amount. So an
   * amount that the audit has shown goes to the version that it was shown for.
   */
  private AppContracts select(NodeClient home, NodeClient partner, List<AppContracts> versions) {
    var deficits =
        versions.stream()
            .filter(it -> home.read(it.bridge(), BridgeContract.isDeployed()))
            .map(it -> new Deficit(it, deficit(home, partner, it)))
            .toList();
    if (deficits.isEmpty()) {
      throw new RefusedException("the rollup of --node has no bridge. Check --mailbox or --url");
    }
    var all =
        deficits.stream()
            .map(it -> it.amount() + RollupBridges.inVersion(it.version()))
            .collect(joining(" and of "));
    return deficits.stream()
        .filter(it -> it.amount().compareTo(amount) >= 0)
        .min(Comparator.comparing(Deficit::amount))
        .map(Deficit::version)
        .orElseThrow(() ->
            new RefusedException(
                "token %s of rollup %s has a deficit of %s towards rollup %s, and more would be frozen. Check --amount, and that --node is the token's home"
                    .formatted(token, home.chain(), all, partner.chain())));
  }

  private BigInteger deficit(NodeClient home, NodeClient partner, AppContracts version) {
    var bridge = version.bridge();
    if (!partner.read(bridge, BridgeContract.isDeployed())) {
      return BigInteger.ZERO;
    }
    var wrapper = version.wrapperOf(home.chain(), token);
    var wrapped = partner.read(bridge, BridgeContract.bookOf(home.chain(), wrapper)).amount();
    var locked = home.read(bridge, BridgeContract.locked(partner.chain(), token));
    return wrapped.subtract(locked).max(BigInteger.ZERO);
  }

  private void approve(NodeClient home, SigningKey key, Address bridge) {
    var allowance = home.read(token, TokenContract.allowance(key.address(), bridge));
    if (allowance.compareTo(amount) >= 0) {
      return;
    }
    if (allowance.signum() > 0) {
      // Reset the ERC-20 allowance first: USDT and others reject a change between non-zero values.
      home.transact(key, token, TokenContract.approve(bridge, BigInteger.ZERO));
    }
    output.say(
        "approval", home.transact(key, token, TokenContract.approve(bridge, amount)).toString());
  }
}
