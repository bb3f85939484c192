package network.superblock.cli;

import java.io.IOException;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.apache.kafka.common.KafkaException;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The commands that ask a running network. */
@Command(
    name = "superblock",
    mixinStandardHelpOptions = true,
    version = "superblock 0.1.0",
    description = "Asks a running network, tails its topics, submits cross-chain transactions.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:all went well",
      "1:the answer is no: not found, refused, or something is wrong",
      "2:the command line cannot be understood",
      "3:a broker or a service does not answer"
    },
    subcommands = {
      TailCommand.class,
      ReplayCommand.class,
      TracesCommand.class,
      XtCommand.class,
      SlotsCommand.class,
      SuperblocksCommand.class,
      BlocksCommand.class,
      PeersCommand.class,
      PauseCommand.class,
      ResumeCommand.class,
      DrainCommand.class,
      KeysCommand.class,
      DoctorCommand.class,
      RestoreLogCommand.class,
      GenerateCompletion.class
    })
public final class SuperblockCli {

  /** Runs a command and ends the process with one of {@link Exit}'s codes. */
  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  static CommandLine commandLine() {
    return new CommandLine(new SuperblockCli())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .registerConverter(URI.class, SuperblockCli::address)
        .setParameterExceptionHandler(SuperblockCli::explain)
        .setExecutionExceptionHandler((e, line, _) -> {
          line.getErr().println("superblock: " + words(e));
          return switch (e) {
            case UnreachableException _, KafkaException _ -> Exit.UNREACHABLE;
            case RefusedException _, IOException _ -> Exit.NO;
            default -> throw e;
          };
        });
  }

  /** A file system's own message is the file's name alone. */
  private static String words(Exception e) {
    return switch (e) {
      case NoSuchFileException file -> "there is no file or folder for " + file.getFile();
      case AccessDeniedException file -> file.getFile() + " may not be read or written";
      default -> String.valueOf(e.getMessage());
    };
  }

  private static URI address(String text) {
    if (!text.matches("https?://\\S+"))
      throw new TypeConversionException("'" + text + "' is no address such as http://host:8080");
    return URI.create(text);
  }

  /** In a line or two: a page of usage would hide what is wrong. */
  private static int explain(ParameterException e, String[] words) {
    var line = e.getCommandLine();
    line.getErr().println("superblock: " + e.getMessage());
    UnmatchedArgumentException.printSuggestions(e, line.getErr());
    line.getErr().printf("'%s --help' tells more%n", line.getCommandSpec().qualifiedName());
    return Exit.USAGE;
  }
}
