package network.superblock.cli.network;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.ethereum.signature.SigningKey;
import org.web3j.crypto.Hash;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** Generates signing keys for services and sequencers, and API keys. */
@Command(
    name = "keys",
    synopsisSubcommandLabel = "(generate | rotate | api)",
    description = "Creates signing keys and API keys, and rotates signing keys.",
    subcommands = RotateCommand.class)
public final class KeysCommand {

  @Command(
      name = "generate",
      description = "Writes a new signing key to a file that only you can read.")
  void generate(
      @Parameters(paramLabel = "<file>", description = "the file to create") Path file,
      @Mixin Output output)
      throws IOException {
    var key = SigningKey.generate(new SecureRandom());
    KeyFiles.writeNew(file, key.exportHex());
    var facts = JsonMapper.shared().createObjectNode();
    output.print(facts.put("address", key.address().toString()).put("file", file.toString()));
  }

  @Command(
      name = "api",
      description = {
        "Writes a new API key to a file that only you can read.",
        "Prints a line with the key's hash. Add that line to the services' keys file."
      })
  void api(
      @Parameters(paramLabel = "<file>", description = "the file to create") Path file,
      @Option(names = "--name", required = true, description = "the key's name in logs")
          String name,
      @Option(
              names = "--role",
              required = true,
              split = ",",
              description = "the key's roles: submit, relay, publish, operate, admin")
          List<RoleOption> roles,
      @Mixin Output output)
      throws IOException {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,63}")) {
      throw new RefusedException("--name takes only letters, digits, '.', '_' and '-'");
    }
    var key = newApiKey();
    KeyFiles.writeNew(file, key);
    var line = apiKeyLine(name, roles, key);
    var facts = JsonMapper.shared().createObjectNode();
    output.println(output.isJson() ? facts.put("line", line).put("file", file.toString()) : line);
    if (!output.isJson()) {
      output.note("the key is in " + file);
    }
  }

  static String newApiKey() {
    var secret = new byte[32];
    new SecureRandom().nextBytes(secret);
    return "sbk_" + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
  }

  /** Returns an API key's entry for the services' keys file: name, roles and hash. */
  static String apiKeyLine(String name, List<RoleOption> roles, String key) {
    var names = roles.stream().distinct().map(role -> role.name().toLowerCase(Locale.ROOT));
    var hash = HexFormat.of().formatHex(Hash.sha256(key.getBytes(US_ASCII)));
    return name + " " + names.collect(joining(",")) + " sha256:" + hash;
  }

  /** The roles of an API key. They must match the roles that the services define. */
  enum RoleOption {
    SUBMIT,
    RELAY,
    PUBLISH,
    OPERATE,
    ADMIN
  }
}
