package network.superblock.cli.xt;

import network.superblock.cli.command.NetworkOption;
import network.superblock.cli.command.Output;
import network.superblock.ethereum.Address;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "orders", description = "Lists a user's signed and on-chain orders, newest first.")
public final class OrdersCommand implements Runnable {

  @Parameters(paramLabel = "<user>", description = "the account whose tokens the orders spend")
  private Address user = Address.ZERO;

  @Mixin private PageOptions page = new PageOptions();
  @Mixin private NetworkOption network = new NetworkOption();
  @Mixin private Output output = new Output();

  @Override
  public void run() {
    var relayer = network.service("relayer-service");
    page.print(
        relayer.call(client -> client.relayer().ordersOf(user, page.limit(), page.cursor())),
        output);
  }
}
