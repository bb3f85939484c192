package network.superblock.cli;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import network.superblock.cli.service.ApiKey;
import network.superblock.wire.signature.SigningKey;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Makes the signing keys of services and sequencers, and API keys. */
@Command(
    name = "keys",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "(generate | rotate | api)",
    description = "Creates signing keys and API keys, and rotates signing keys.",
    subcommands = RotateCommand.class)
final class KeysCommand {

  @Spec private @Nullable CommandSpec spec;

  @Command(
      name = "generate",
      mixinStandardHelpOptions = true,
      description = "Writes a new signing key to a file that only you can read.")
  int generate(
      @Parameters(paramLabel = "<file>", description = "the file to create") Path file,
      @Mixin JsonOption json)
      throws IOException {
    var key = SigningKey.generate(new SecureRandom());
    KeyFiles.writeNew(file, key.exportHex());
    var facts = JsonMapper.shared().createObjectNode();
    facts.put("address", key.address().toString()).put("file", file.toString());
    return answer(facts, json);
  }

  @Command(
      name = "api",
      mixinStandardHelpOptions = true,
      description = {
        "Writes a new API key to a file that only you can read.",
        "Prints a line with the key's hash. Add that line to the services' keys file."
      })
  int api(
      @Parameters(paramLabel = "<file>", description = "the file to create") Path file,
      @Option(names = "--name", required = true, description = "the key's name in logs")
          String name,
      @Option(
              names = "--role",
              required = true,
              split = ",",
              description = "the key's roles: submit, publish, operate, admin")
          List<ApiRole> roles,
      @Mixin JsonOption json)
      throws IOException {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,63}"))
      throw new RefusedException("--name takes only letters, digits, '.', '_' and '-'");
    var key = ApiKey.generate(new SecureRandom());
    KeyFiles.writeNew(file, key.value());
    var names =
        roles.stream()
            .distinct()
            .map(role -> role.name().toLowerCase(Locale.ROOT))
            .collect(joining(","));
    var line = name + " " + names + " " + key.hash();
    if (json.wanted()) {
      var facts = JsonMapper.shared().createObjectNode();
      return answer(facts.put("line", line).put("file", file.toString()), json);
    }
    // The line alone, so that it can be appended to the file of keys.
    var terminal = terminal();
    terminal.getOut().println(line);
    terminal.getErr().println("the key is in " + file);
    return Exit.OK;
  }

  /** What an API key may do, as services know it. */
  enum ApiRole {
    SUBMIT,
    PUBLISH,
    OPERATE,
    ADMIN
  }

  private int answer(JsonNode facts, JsonOption json) {
    new Answer(terminal().getOut(), json).print(facts);
    return Exit.OK;
  }

  private CommandLine terminal() {
    if (spec == null) throw new IllegalStateException("not run by a command line");
    return spec.commandLine();
  }
}
