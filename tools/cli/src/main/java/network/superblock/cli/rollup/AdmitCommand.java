package network.superblock.cli.rollup;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.Output;
import network.superblock.cli.network.SafeBatch;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.RollupKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** The command with which the network's owner adds a rollup to the L1 registry. */
@Command(
    name = "admit",
    description = {
      "Registers a rollup as the network's owner, and prints the permit for its mailbox.",
      "For a registered rollup, it prints the permit for a new coordinator.",
      "'rollup join' prints the options. You can run it again after any failure."
    })
final class AdmitCommand implements Callable<Integer> {

  @Option(names = "--chain", required = true, description = "the rollup's chain id")
  private ChainId chain = new ChainId(1);

  @Option(names = "--kind", required = true, description = "op_stack or standalone")
  private RollupKind kind = RollupKind.STANDALONE;

  @Option(names = "--admin", required = true, description = "the address of the rollup's admin")
  private Address admin = Address.ZERO;

  @Option(
      names = "--sequencer-address",
      required = true,
      description = "the address of the sequencer's signing key")
  private Address sequencer = Address.ZERO;

  @Option(
      names = "--coordinator-address",
      required = true,
      description = "the address of the coordinator's key")
  private Address coordinator = Address.ZERO;

  @Option(
      names = "--endpoint",
      required = true,
      description = "where the queue reaches the sequencer")
  private URI endpoint = URI.create("");

  @Option(
      names = "--node",
      required = true,
      description = "the JSON-RPC of a node of the rollup that you trust")
  private URI url = URI.create("");

  @Option(
      names = "--anchor",
      description =
          "a block's number; by default the node's finalized block, or its latest for standalone")
  private @Nullable Long anchor;

  @Option(
      names = "--unverified",
      description = "waive the verifying client: trust the rollup's state")
  private boolean unverified;

  @Option(
      names = "--key-file",
      required = true,
      description = "the owner's key, which the mailbox names")
  private Path keyFile = Path.of("");

  @Mixin private RegistryOption option = new RegistryOption();
  @Mixin private Output output = new Output();

  @Override
  public Integer call() throws IOException {
    var key = KeyFiles.read(keyFile);
    var registry = option.registry();
    var admission = new Admission(chain, kind, admin, sequencer, coordinator, endpoint);
    var node = new NodeClient("the rollup", "--node", url);
    var plan =
        admission.plan(registry, key.address(), node, Optional.ofNullable(anchor), unverified);
    var facts = JsonMapper.shared().createObjectNode();
    var batch = keyFile.resolveSibling("admit-" + chain + ".safe.json");
    var owner = registry.owner();
    if (!plan.calls().isEmpty() && !owner.equals(key.address())) {
      // The user's key does not own the registry, so write the registry transactions to a file that
      // the owner, such as a multisig, can send.
      output.print(facts.put("next", SafeBatch.write(batch, registry, plan.calls())));
      return Exit.NO;
    }
    plan.calls().forEach(call -> registry.l1().transact(key, registry.address(), call.input()));
    Files.deleteIfExists(batch);
    var entry = plan.entry();
    facts.put("anchor", entry.anchor().number().value()).put("mailbox", entry.mailbox().toString());
    facts.put(
        "verifier",
        plan.isVerified()
            ? "required: block-store-service accepts no block without one. --unverified waives it"
            : "waived: the partners must trust the state that the rollup reports");
    var permit = plan.permit();
    permit
        .flatMap(PermitRequest::replaces)
        .ifPresent(old ->
            facts
                .put("oldCoordinator", old.toString())
                .put("newCoordinator", coordinator.toString())
                .put(
                    "warning",
                    "the new key can empty the rollup's bridge, and a thief of the admin's key can request it. Confirm it with the rollup's team by another channel before you send the permit"));
    permit.ifPresent(request -> facts.put("permit", key.sign(request.digest()).bytes().toString()));
    output.print(
        facts.put(
            "next",
            "the admin runs 'rollup join' again" + (permit.isPresent() ? ", with --permit" : "")));
    return Exit.OK;
  }
}
