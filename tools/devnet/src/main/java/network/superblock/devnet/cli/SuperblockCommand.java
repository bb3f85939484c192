package network.superblock.devnet.cli;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import network.superblock.cli.SuperblockCli;
import network.superblock.devnet.DevnetOptions.ListenAddress;
import network.superblock.devnet.demo.Demo;
import picocli.CommandLine;

/** Starts the superblock program with the devnet's commands added. */
public final class SuperblockCommand {

  private SuperblockCommand() {}

  public static void main(String[] args) {
    // Only the devnet writes a log. Other commands must not leave files behind.
    if (args.length == 0 || !args[0].equals("devnet")) {
      System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
      System.setProperty("slf4j.internal.verbosity", "WARN");
    }
    System.exit(commandLine().execute(args.length == 0 ? new String[] {"--help"} : args));
  }

  /** Builds the {@code superblock} command line, including the devnet's subcommands. */
  public static CommandLine commandLine() {
    var line =
        SuperblockCli.commandLine(
            DevnetCommand.class, DemoCommand.class, FaucetCommand.class, SetupAnvilCommand.class);
    requireNonNull(line.getSubcommands().get("devnet"))
        .registerConverter(Duration.class, Converters::seconds)
        .registerConverter(Integer.class, Converters::chainCount)
        .registerConverter(ListenAddress.class, Converters::listening);
    return line.registerConverter(Demo.class, Converters::demo);
  }
}
