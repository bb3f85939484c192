package network.superblock.devnet.cli;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.util.Optional;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UrlOption;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.Wei;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Funds an address on a devnet in another process, from one of the public test accounts. */
@Command(
    name = "faucet",
    description = "Sends 10 ether and 100 GOLD to an address on each rollup of a devnet.")
final class FaucetCommand implements Runnable {

  private static final DevKey FUNDER = Accounts.faucet();

  private static final Wei ETHER = new Wei(BigInteger.TEN.pow(19));
  private static final BigInteger GOLD = BigInteger.TEN.pow(20);

  @Parameters(paramLabel = "<address>", description = "the receiver")
  private @Nullable Address receiver;

  @Mixin private UrlOption network = new UrlOption();
  @Mixin private Output output = new Output();

  @Override
  public void run() {
    var to = requireNonNull(receiver);
    var token = ChainSetup.ON_ROLLUPS.token();
    var console = new NamedService("the network", network.url());
    var report = console.call(SuperblockClient::network);
    if (!report.demos()) {
      throw new RefusedException("only a devnet has a faucet, and " + network.url() + " is none");
    }
    for (var chain : report.rollups()) {
      var rollup = new NodeClient("rollup " + chain, "--url", console.call(it -> it.rpcUrl(chain)));
      var nonce = rollup.nextNonce(FUNDER.address());
      rollup.transact(FUNDER.signingKey(), nonce, Optional.of(to), ETHER, Bytes.EMPTY);
      rollup.transact(
          FUNDER.signingKey(),
          nonce + 1,
          Optional.of(token),
          Wei.ZERO,
          TokenContract.transfer(to, GOLD));
      output.say("sent", "10 ether and 100 GOLD (%s) on rollup %s".formatted(token, chain));
    }
  }
}
