package network.superblock.cli;

import java.io.IOException;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import network.superblock.cli.audit.AuditCommand;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UnreachableException;
import network.superblock.cli.doctor.DoctorCommand;
import network.superblock.cli.kafka.ReplayCommand;
import network.superblock.cli.kafka.RestoreLogCommand;
import network.superblock.cli.kafka.TailCommand;
import network.superblock.cli.kafka.TopicsCommand;
import network.superblock.cli.network.InitCommand;
import network.superblock.cli.network.KeysCommand;
import network.superblock.cli.network.NetworkCommand;
import network.superblock.cli.network.RollbackCommand;
import network.superblock.cli.rollup.RollupCommand;
import network.superblock.cli.xt.OrdersCommand;
import network.superblock.cli.xt.TraceCommand;
import network.superblock.cli.xt.XtCommand;
import network.superblock.client.XtException;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.Signature;
import network.superblock.protocol.Redaction;
import network.superblock.protocol.StoredFormat;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.XtId;
import org.apache.kafka.common.KafkaException;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point of the CLI commands that operate on a running network. */
@Command(
    name = "superblock",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    sortOptions = false,
    version = "superblock " + StoredFormat.RELEASE,
    description =
        "Runs, inspects and controls a network for atomic cross-rollup transactions (xTs).",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the command succeeded",
      "1:the network refused, found nothing, or has a problem",
      "2:an option or argument is wrong",
      "3:a broker or a service does not respond"
    })
public final class SuperblockCli {

  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  /** Builds the command line, with extra subcommands supplied by other modules. */
  public static CommandLine commandLine(Class<?>... more) {
    var program = new CommandLine(new SuperblockCli());
    program.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
    program
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroup::render);
    for (var command : more) {
      program.addSubcommand(command);
    }
    program
        .addSubcommand(XtCommand.class)
        .addSubcommand(OrdersCommand.class)
        .addSubcommand(TraceCommand.class);
    CommandLine.getCommandMethods(NetworkCommand.class, null).forEach(program::addSubcommand);
    program
        .addSubcommand(InitCommand.Group.class)
        .addSubcommand(RollupCommand.class)
        .addSubcommand(RollbackCommand.class)
        .addSubcommand(KeysCommand.class)
        .addSubcommand(DoctorCommand.class)
        .addSubcommand(AuditCommand.class)
        .addSubcommand(TopicsCommand.class)
        .addSubcommand(TailCommand.class)
        .addSubcommand(ReplayCommand.class)
        .addSubcommand(RestoreLogCommand.class);
    var completion = new CommandLine(new GenerateCompletion());
    completion
        .getCommandSpec()
        .usageMessage()
        .description("Prints a completion script for bash and zsh.");
    return program
        .addSubcommand(completion)
        .addSubcommand(new CommandLine.HelpCommand())
        .setUsageHelpWidth(100)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .registerConverter(URI.class, SuperblockCli::address)
        .registerConverter(Address.class, SuperblockCli::account)
        .registerConverter(Instant.class, SuperblockCli::time)
        .registerConverter(XtId.class, SuperblockCli::xtId)
        .registerConverter(ChainId.class, SuperblockCli::chainId)
        .registerConverter(Signature.class, text -> new Signature(Bytes.fromHex(text)))
        .setParameterExceptionHandler(SuperblockCli::explain)
        .setExecutionExceptionHandler((e, line, _) -> {
          line.getErr().println("superblock: " + UntrustedText.escape(Redaction.ofText(words(e))));
          return switch (e) {
            case UnreachableException _, NodeException.Unreachable _, KafkaException _ ->
                Exit.UNREACHABLE;
            case RefusedException _, NodeException.Refused _, XtException _, IOException _ ->
                Exit.NO;
            default -> throw e;
          };
        });
  }

  /**
   * Describes an exception for the user. A file system error's message holds only the file's name,
   * so this adds the reason.
   */
  private static String words(Exception e) {
    return switch (e) {
      case NoSuchFileException file -> "cannot find the file or folder " + file.getFile();
      case AccessDeniedException file ->
          file.getFile() + " is not accessible. Check its permissions";
      default -> String.valueOf(e.getMessage());
    };
  }

  private static URI address(String text) {
    if (!text.matches("https?://\\S+")) {
      // Do not quote the text, because it may contain an API key.
      throw new TypeConversionException("it is not a URL. Write one such as http://host:8080");
    }
    return URI.create(text);
  }

  /** Parses an address. Errors do not repeat the text, which may be a private key by mistake. */
  private static Address account(String text) {
    try {
      return Address.fromHex(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }

  /** Parses a time with its offset, or a day in UTC. */
  private static Instant time(String text) {
    try {
      return Instant.parse(text.contains("T") ? text : text + "T00:00:00Z");
    } catch (DateTimeParseException _) {
      throw new TypeConversionException(
          "write a day such as 2027-01-31, or a time such as 2027-01-31T12:00:00Z");
    }
  }

  private static XtId xtId(String text) {
    if (!text.matches("(0x)?\\p{XDigit}{64}")) {
      throw new TypeConversionException("an xT's id is 0x and 64 hex digits");
    }
    return XtId.fromHex(text);
  }

  /** Prints only the usage error, because the full help text would bury it. */
  private static int explain(ParameterException e, String[] words) {
    var line = e.getCommandLine();
    line.getErr().println("superblock: " + Redaction.ofText(String.valueOf(e.getMessage())));
    UnmatchedArgumentException.printSuggestions(e, line.getErr());
    line.getErr()
        .printf("Run '%s --help' to see the usage%n", line.getCommandSpec().qualifiedName());
    return Exit.USAGE;
  }

  /** Parses a chain id. The registry takes none that JavaScript clients would round. */
  private static ChainId chainId(String text) {
    var id = text.matches("\\d{1,16}") ? Long.parseLong(text) : 0;
    if (id < 1 || id >= 1L << 53) {
      throw new TypeConversionException("a chain id is a whole number above 0 and below 2^53");
    }
    return new ChainId(id);
  }
}
