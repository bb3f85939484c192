package network.superblock.cli.rollup;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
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

  @Override
  public Integer call() throws IOException {
    var key = KeyFiles.read(keyFile);
    var home = options.node();
    var partner = new NodeClient("the partner", "--partner-node", partnerUrl);
    var bridge = BridgeContract.address(options.mailboxAt(home));
    var isEther = options.token().equals(Address.ZERO);
    if (!isEther) {
      requireDeficit(home, partner, bridge);
      approve(home, key, bridge);
    }
    // Read the sender's nonce first and the bridge's collateral deficit second, so a rerun cannot
    // pay twice. An earlier payment has then either reduced the deficit, or has the same nonce.
    var nonce = home.minedNonce(key.address());
    requireDeficit(home, partner, bridge);
    var fill = BridgeContract.fill(partner.chain(), options.token(), amount);
    var sent =
        home.transact(key, nonce, Optional.of(bridge), isEther ? new Wei(amount) : Wei.ZERO, fill);
    output.say("transaction", sent.toString());
    output.say("deficit", deficit(home, partner, bridge).toString());
    return Exit.OK;
  }

  private void requireDeficit(NodeClient home, NodeClient partner, Address bridge) {
    var deficit = deficit(home, partner, bridge);
    if (amount.compareTo(deficit) > 0) {
      throw new RefusedException(
          "token %s of rollup %s has a deficit of %d towards rollup %s, and more would be frozen. Check --amount, and that --node is the token's home"
              .formatted(options.token(), home.chain(), deficit, partner.chain()));
    }
  }

  private BigInteger deficit(NodeClient home, NodeClient partner, Address bridge) {
    var wrapper = home.read(bridge, BridgeContract.wrapperOf(home.chain(), options.token()));
    var wrapped = partner.read(bridge, BridgeContract.bookOf(home.chain(), wrapper)).amount();
    var locked = home.read(bridge, BridgeContract.locked(partner.chain(), options.token()));
    return wrapped.subtract(locked).max(BigInteger.ZERO);
  }

  private void approve(NodeClient home, SigningKey key, Address bridge) {
    var token = options.token();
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
