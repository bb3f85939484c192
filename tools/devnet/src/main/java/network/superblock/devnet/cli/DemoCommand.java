package network.superblock.devnet.cli;

import java.util.concurrent.Callable;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UnreachableException;
import network.superblock.cli.command.UrlOption;
import network.superblock.client.ApiException;
import network.superblock.contracts.node.NodeException;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.service.clock.WallClock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Submits a demo xT to a devnet in another process, and waits for its final status. */
@Command(
    name = "demo",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Submits a demo xT to a devnet and follows it.")
final class DemoCommand implements Callable<Integer> {

  @Spec private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "<demo>", description = "one of: ${COMPLETION-CANDIDATES}")
  private @Nullable Demo demo;

  @Option(
      names = "--user",
      paramLabel = "<number>",
      defaultValue = "0",
      description = "the test account that signs, 0 to 15 (${DEFAULT-VALUE})")
  private int user;

  @Option(names = "--print", description = "print the signed request instead of submitting it")
  private boolean print;

  @Mixin private UrlOption network = new UrlOption();

  @Override
  public Integer call() {
    if (spec == null || demo == null) {
      throw new IllegalStateException("not run by a command line");
    }
    var line = spec.commandLine();
    if (user < 0 || user >= Accounts.USERS) {
      throw new ParameterException(line, "choose one of the users 0 to " + (Accounts.USERS - 1));
    }
    try {
      var terminal = new Terminal(line.getOut(), new WallClock());
      var run = DemoRun.at(network.url(), terminal);
      if (!print) {
        return run.run(demo, Accounts.user(user));
      }
      run.print(demo, Accounts.user(user));
      return 0;
    } catch (ApiException.Unreachable | ApiException.BadResponse _) {
      throw new UnreachableException(
          "the network does not respond at %s. Start it, or correct the address (--url)"
              .formatted(network.url()));
    } catch (NodeException.Unreachable e) {
      throw new UnreachableException(e.getMessage() + ". Run 'superblock doctor'");
    } catch (ApiException.Refused | NodeException.Refused e) {
      throw new RefusedException("the demo failed: " + e.getMessage() + ". Demos need a devnet");
    }
  }
}
