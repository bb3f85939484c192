package network.superblock.cli;

import java.util.LinkedHashMap;
import java.util.List;
import picocli.CommandLine.Help;

/** A section of the commands in {@code superblock --help}, named after who uses them. */
enum CommandGroup {
  APPS("Commands for app developers", "devnet demo faucet xt orders trace"),
  ROLLUPS("Commands for rollup teams", "rollup audit keys"),
  OPERATORS(
      "Commands for network operators",
      "network topics doctor pause drain resume halt rollback restore-log setup-anvil"),
  INSPECTION("Commands to inspect a network", "slots superblocks blocks peers tail replay"),
  OTHER("Other commands", "");

  private final String heading;
  private final String names;

  CommandGroup(String heading, String names) {
    this.heading = heading;
    this.names = names;
  }

  /** Renders the command list in sections. The last section takes all ungrouped commands. */
  static String render(Help help) {
    var remaining = new LinkedHashMap<>(help.subcommands());
    var text = new StringBuilder();
    for (var group : values()) {
      var commands = new LinkedHashMap<String, Help>();
      for (var name :
          group == OTHER ? List.copyOf(remaining.keySet()) : List.of(group.names.split(" "))) {
        if (remaining.containsKey(name)) {
          commands.put(name, remaining.remove(name));
        }
      }
      text.append(help.createHeading("%n%s:%n", group.heading)).append(help.commandList(commands));
    }
    return text.toString();
  }
}
