package network.superblock.cli.network;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.web3j.protocol.core.DefaultBlockParameterName.FINALIZED;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.Callable;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.L1Option;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.contracts.PublisherKey;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.RegistryContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Role;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** Replaces a signing key once the registry accepts the new one. */
@Command(
    name = "rotate",
    description = {
      "Replaces the signing key in a file.",
      "The first run creates <file>.next and prints what must change in the registry.",
      "Run it again when that change is final on L1. It then moves the new key to <file>",
      "and the old key to <file>.old. A running service picks up the new key."
    })
final class RotateCommand implements Callable<Integer> {

  private static final String MUST_CALL = "the registry's owner must call ";

  @Parameters(paramLabel = "<file>", description = "the key file in use")
  private Path file = Path.of("");

  @ArgGroup(multiplicity = "1")
  private Owner owner = new Owner();

  @Option(names = "--registry", required = true, description = "RollupRegistry's address on L1")
  private Address registry = Address.ZERO;

  @Mixin private L1Option l1 = new L1Option();

  @Mixin private Output output = new Output();

  static final class Owner {

    @Option(names = "--service", description = "slot-service, xt-queue-service and so on")
    private @Nullable String service;

    @Option(names = "--chain", description = "the chain of a sequencer")
    private @Nullable Long chain;
  }

  @Override
  public Integer call() throws IOException {
    var next = Path.of(file + ".next");
    var old = KeyFiles.read(file).address();
    if (!Files.exists(next)) {
      KeyFiles.writeNew(next, SigningKey.generate(new SecureRandom()).exportHex());
    }
    var key = KeyFiles.read(next).address();
    var rotated = isFinal(key);
    if (rotated) {
      Files.copy(file, Path.of(file + ".old"), REPLACE_EXISTING);
      Files.move(next, file, ATOMIC_MOVE);
    }
    var advice =
        rotated
            ? "once no service signs with the old key, " + removal(old)
            : registration(key) + "; then run this again when the call is final";
    var facts = JsonMapper.shared().createObjectNode().put("rotated", rotated);
    output.print(facts.put("address", key.toString()).put("next", advice));
    return rotated ? Exit.OK : Exit.NO;
  }

  private boolean isFinal(Address key) {
    var chain = owner.chain;

    if (chain != null) {
      return l1.node().read(registry, RegistryContract.rollups(), FINALIZED).stream()
          .anyMatch(rollup -> rollup.chain().value() == chain && rollup.sequencer().equals(key));
    }
    var wanted = new PublisherKey(role(), key);
    return l1.node().read(registry, RegistryContract.publisherKeys(), FINALIZED).contains(wanted);
  }

  private String registration(Address key) {
    if (owner.chain == null) {
      return MUST_CALL + "addPublisherKey(%d, %s)".formatted(role().number(), key);
    }
    return "the rollup's admin must run 'rollup join' with --sequencer-address " + key;
  }

  private String removal(Address old) {
    if (owner.chain != null) {
      return "remove its file";
    }
    return MUST_CALL + "removePublisherKey(%d, %s)".formatted(role().number(), old);
  }

  private PublisherRole role() {
    for (var role : PublisherRole.values()) {
      if (Role.valueOf(role.name()).wireName().equals(owner.service)) {
        return role;
      }
    }
    throw new RefusedException(
        "there is no service " + owner.service + ". See --help for the names");
  }
}
