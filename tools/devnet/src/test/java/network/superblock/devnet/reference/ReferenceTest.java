package network.superblock.devnet.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.StringJoiner;
import network.superblock.devnet.cli.SuperblockCommand;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Only this module sees all commands and all services, so it keeps their pages up to date. */
class ReferenceTest {

  private static final Path REFERENCE = Path.of("../../docs/reference");

  @Test
  void thePageOfSettingsIsUpToDate() throws Exception {
    check(REFERENCE.resolve("settings.md"), SettingsPage.text());
  }

  /** The chart checks a service's settings by these types, and cannot read outside its folder. */
  @Test
  void theChartsTypesOfSettingsAreUpToDate() throws Exception {
    var types = new StringJoiner(",\n", "{\n", "\n}\n");
    var prefix = "";
    for (var line : SettingsPage.text().lines().toList()) {
      if (line.startsWith("## ")) {
        prefix = line.substring("## ".length());
      } else if (line.startsWith("| `")) {
        var cells = line.replace("`", "").split("\\|", -1);
        types.add("  \"%s.%s\": \"%s\"".formatted(prefix, cells[1].strip(), cells[2].strip()));
      }
    }
    check(Path.of("../../helm/superblock/files/settings.json"), types.toString());
  }

  @Test
  void thePageOfCommandsIsUpToDate() throws IOException {
    var page = new StringBuilder("# Command line reference\n\n");
    page.append("This page is generated from each command's `--help`.\n");
    page.append("A command has the exit codes of `superblock` unless it lists its own.\n");
    describe(SuperblockCommand.commandLine(), 0, page);
    check(REFERENCE.resolve("cli.md"), page.toString());
  }

  private static void describe(CommandLine command, int depth, StringBuilder page) {
    var spec = command.getCommandSpec();
    var exitCodes = spec.usageMessage().exitCodeList();
    if (depth > 0 && exitCodes.equals(spec.root().usageMessage().exitCodeList())) {
      command.getHelpSectionMap().keySet().removeIf(section -> section.startsWith("exitCodeList"));
    }
    var help = command.getUsageMessage(CommandLine.Help.Ansi.OFF);
    page.append(depth < 2 ? "\n## " : "\n### ").append(spec.qualifiedName());
    page.append("\n\n```text\n").append(help.strip()).append("\n```\n");
    // The help leaves out hidden commands and aliases.
    for (var sub : command.getHelp().subcommands().values()) {
      describe(sub.commandSpec().commandLine(), depth + 1, page);
    }
  }

  private static void check(Path page, String text) throws IOException {
    if ("write".equals(System.getProperty("reference"))) {
      Files.writeString(page, text);
    }
    assertThat(page).as("run this test with -Dreference=write").hasContent(text);
  }
}
