package network.superblock.devnet.cli;

import network.superblock.cli.SuperblockCli;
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

  static CommandLine commandLine() {
    return SuperblockCli.commandLine(
        DevnetCommand.class, SubmitCommand.class, PrepareCommand.class);
  }
}
