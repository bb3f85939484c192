package network.superblock.cli;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.Callable;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** The network owner's half of joining. */
@Command(
    name = "admit",
    description = {
      "Registers a rollup as the network's owner, and prints the permit for its mailbox.",
      "'rollup join' prints the options. You can run it again after any failure."
    })
final class AdmitCommand implements Callable<Integer> {

  @Option(names = "--chain", required = true, description = "the rollup's chain id")
  private ChainId chain = new ChainId(1);

  @Option(names = "--kind", required = true, description = "op_stack or own_clock")
  private RollupKind kind = RollupKind.OWN_CLOCK;

  @Option(names = "--admin", required = true, description = "the address of the rollup's admin")
  private Address admin = RollupKeys.UNSET;

  @Mixin private RollupKeys keys = new RollupKeys();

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
          "a block's number; by default the node's finalized block, or its latest for own_clock")
  private @Nullable Long anchor;

  @Option(names = "--unverified", description = "accept blocks without a verifying client")
  private boolean unverified;

  @Option(
      names = "--key-file",
      required = true,
      description = "the owner's key, which the mailbox names")
  private Path keyFile = Path.of("");

  @Mixin private RegistryOption registry = new RegistryOption();
  @Mixin private Output output = new Output();

  @Override
  public Integer call() throws IOException {
    var key = KeyFiles.read(keyFile);
    var mailbox = MailboxContract.address(key.address());
    var rollups = registry.rollups();
    if (!rollups.isEmpty() && rollups.stream().noneMatch(it -> it.mailbox().equals(mailbox))) {
      throw new RefusedException(
          "this key gives the mailbox %s, but the network uses %s"
              .formatted(mailbox, rollups.getFirst().mailbox()));
    }
    var known = registry.active(chain);
    var entry = known.orElseGet(() -> entry(key.address()));
    if (!entry.admin().equals(admin) || entry.kind() != kind) {
      throw new RefusedException(
          "the rollup is active as %s with the admin %s. Take it out first with 'rollup leave'"
              .formatted(entry.kind(), entry.admin()));
    }
    var facts = JsonMapper.shared().createObjectNode();
    var wasVerified =
        registry.l1().read(registry.address(), RegistryContract.requiresVerification(chain));
    // A run that only repeats the permit must not stop a rollup that has no verifying client.
    var isVerified = !unverified && (wasVerified || known.isEmpty());
    var calls = new ArrayList<Bytes>();
    if (isVerified != wasVerified) {
      calls.add(RegistryContract.requireVerification(chain, isVerified));
    }
    if (known.isEmpty()) {
      calls.add(RegistryContract.register(entry));
    }
    var owner = registry.l1().read(registry.address(), RegistryContract.owner());
    if (!calls.isEmpty() && !owner.equals(key.address())) {
      // The registry may belong to a multisig by now, but the mailbox names the first key for ever.
      facts.put(
          "next", "the registry's owner " + owner + " sends it these inputs; then run this again");
      var inputs = facts.putArray("inputs");
      calls.forEach(input -> inputs.add(input.toString()));
      output.print(facts);
      return Exit.NO;
    }
    calls.forEach(input -> registry.l1().send(key, registry.address(), input));
    facts.put("anchor", entry.anchor().number().value()).put("mailbox", mailbox.toString());
    facts.put(
        "verifier",
        isVerified
            ? "required: block-store-service accepts no block without one. --unverified lifts that"
            : "not required");
    facts.put("permit", key.sign(MailboxContract.permitHash(chain, admin)).bytes().toString());
    output.print(facts.put("next", "the admin runs 'rollup join' again, with --permit"));
    return Exit.OK;
  }

  private RegisteredRollup entry(Address owner) {
    var node = new NodeClient("the rollup", "--node", url);
    if (!node.chain().equals(chain)) {
      throw new RefusedException("--node belongs to the chain " + node.chain().value());
    }
    // A genesis can put any code at any address. Running the init code shows the right one.
    var mailbox = MailboxContract.address(owner);
    var code = node.codeAt(mailbox);
    var creation = Map.of("data", MailboxContract.creation(owner).toString());
    if (!code.isEmpty()
        && !code.equals(Bytes.fromHex(node.call("eth_call", creation, "latest").asString()))) {
      throw new RefusedException("the contract at " + mailbox + " is not the network's mailbox");
    }
    return new RegisteredRollup(
        chain,
        kind,
        admin,
        anchorAt(node),
        keys.sequencer(),
        keys.coordinator(),
        mailbox,
        endpoint.toString(),
        new Slot(1),
        true);
  }

  /** The network cannot follow a rewind below the anchor, so op-node must have finalized it. */
  private BlockRef anchorAt(NodeClient node) {
    var tag = kind == RollupKind.OP_STACK ? "finalized" : "latest";
    var last =
        node.block(tag).orElseThrow(() -> new RefusedException("--node has no " + tag + " block"));
    if (anchor == null) {
      return last;
    }
    if (anchor < 0 || anchor > last.number().value()) {
      throw new RefusedException(
          "the anchor must lie between 0 and the %s block %d"
              .formatted(tag, last.number().value()));
    }
    return node.block("0x" + Long.toHexString(anchor))
        .orElseThrow(() -> new RefusedException("--node lacks the block " + anchor));
  }
}
