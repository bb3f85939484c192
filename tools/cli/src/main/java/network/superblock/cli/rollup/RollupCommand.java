package network.superblock.cli.rollup;

import static org.web3j.protocol.core.DefaultBlockParameterName.FINALIZED;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.superblock.api.slot.RollupReport;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.NetworkOption;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.network.NewRollup;
import network.superblock.cli.rollup.BridgedFunds.Side;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.mailbox.MailboxLayout;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** Adds a rollup to the network, or removes it. See docs/rollups/op-stack.md. */
@Command(
    name = "rollup",
    description = "Adds a rollup to the network, or removes it.",
    subcommands = {
      CheckClientCommand.class,
      JoinCommand.class,
      AdmitCommand.class,
      ModeCommand.class,
      LimitCommand.class,
      FillCommand.class
    })
public final class RollupCommand {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Command(name = "genesis", description = "Prints geth's genesis for a new standalone rollup.")
  void genesis(
      @Option(names = "--chain", required = true, description = "the rollup's chain id")
          ChainId chain,
      @Option(names = "--admin", required = true, description = "gets the rollup's ether")
          Address admin,
      @Option(names = "--coordinator-address", required = true, description = "gets 1,000 ether")
          Address coordinator,
      @Mixin Output output) {
    if (admin.equals(Address.ZERO) || coordinator.equals(Address.ZERO)) {
      throw new ParameterException(
          spec.commandLine(), "--admin and --coordinator-address cannot be the zero address");
    }
    output.println(NewRollup.genesis(chain, admin, List.of(coordinator)));
  }

  @Command(
      name = "leave",
      description = {
        "Deactivates a rollup in the registry, as its admin or as the network's owner.",
        "The admin's first run stops deposits to the rollup, which takes two days to undo.",
        "It refuses while the bridge holds funds for or from the rollup, and lists them.",
        "Run it again until it exits with 0: only then has the rollup left the network.",
        "The admin's last run also switches the mailbox's coordinator off."
      })
  int leave(
      @Option(names = "--chain", required = true, description = "the rollup's chain id")
          ChainId chain,
      @Option(names = "--key-file", required = true, description = "the admin's or the owner's key")
          Path keyFile,
      @Option(
              names = "--node",
              description = "the rollup's JSON-RPC, instead of --url and its registered endpoint")
          @Nullable URI node,
      @Option(names = "--force", description = "leave even if that freezes funds in the bridge")
          boolean isForced,
      @Mixin RegistryOption option,
      @Mixin NetworkOption network,
      @Mixin Output output)
      throws IOException {
    var key = KeyFiles.read(keyFile);
    var registry = option.registry();
    var l1 = registry.l1();
    var rollups = registry.rollups();
    var entry =
        rollups.stream()
            .filter(it -> it.chain().equals(chain))
            .findFirst()
            .orElseThrow(() -> new RefusedException("the registry has no rollup " + chain.value()));
    if (entry.active()) {
      var owner = l1.read(registry.address(), RegistryContract.owner());
      if (!List.of(entry.admin(), owner).contains(key.address())) {
        throw new RefusedException(
            "only the admin %s or the owner %s takes this rollup out"
                .formatted(entry.admin(), owner));
      }
      var others = rollups.stream().filter(it -> it.active() && !it.chain().equals(chain)).toList();
      if (!isForced && !others.isEmpty()) {
        var client = node == null ? nodeOf(chain, network) : ownNode(node, chain);
        var leaving = new Side(chain, entry.mailbox(), client);
        var partners =
            others.stream()
                .map(it -> new Side(it.chain(), it.mailbox(), nodeOf(it.chain(), network)))
                .toList();
        var open = Deposits.stop(leaving, partners.stream().map(Side::chain).toList(), key, output);
        BridgedFunds.requireNoneWith(leaving, partners, open);
      }
      var sent = l1.transact(key, registry.address(), RegistryContract.deactivate(chain));
      output.note("Deactivated the rollup in the L1 transaction " + sent);
    }
    // The publisher keeps a deactivated rollup in the network until the rollup's blocks include all
    // its committed xTs.
    if (findRollup(chain, network).filter(it -> it.active() || it.inCurrentSlot()).isPresent()) {
      return stays("L1 has finalized the change", output);
    }
    if (node == null && !entry.admin().equals(key.address())) {
      return hasLeft("its admin runs this command too, to switch the coordinator off", output);
    }
    var url = node == null ? URI.create(entry.endpoint()) : node;
    return switchCoordinatorOff(entry, ownNode(url, chain), key, output);
  }

  private static NodeClient ownNode(URI url, ChainId chain) {
    return requireChain(new NodeClient("the rollup", "--node", url), chain);
  }

  /**
   * Unsets the coordinator account in a rollup's mailbox, the last step of leaving the network. The
   * sequencer can then execute no xT, not even one that a reorg has dropped.
   */
  private static int switchCoordinatorOff(
      RegisteredRollup entry, NodeClient node, SigningKey key, Output output) {
    var mailbox = entry.mailbox();
    if (!node.codeAt(mailbox).isEmpty()
        && !node.read(mailbox, MailboxContract.coordinator()).equals(Address.ZERO)) {
      var admin = node.read(mailbox, MailboxContract.admin());
      if (!admin.equals(key.address())) {
        throw new RefusedException(
            "only the mailbox's admin %s switches the coordinator off. Use its key, with --node"
                .formatted(admin));
      }
      var last = MailboxLayout.lastBegin(node.storageAt(mailbox, MailboxLayout.BEGINS));
      if (entry.kind() == RollupKind.OP_STACK
          && node.block(FINALIZED).filter(it -> it.number().compareTo(last) >= 0).isEmpty()) {
        return stays("the rollup has finalized its last xT, in block " + last.value(), output);
      }
      var sent = node.transact(key, mailbox, MailboxContract.setCoordinator(Address.ZERO));
      output.note("Switched the coordinator off in the transaction " + sent);
    }
    return hasLeft("once its xTs are FINALIZED, you may take the sequencer out", output);
  }

  private static int stays(String until, Output output) {
    var next = "keep the sequencer running, and run this again when " + until;
    output.print(JsonMapper.shared().createObjectNode().put("left", false).put("next", next));
    return Exit.NO;
  }

  private static int hasLeft(String next, Output output) {
    output.print(JsonMapper.shared().createObjectNode().put("left", true).put("next", next));
    return Exit.OK;
  }

  @Command(
      name = "reset-roots",
      description = {
        "Resets this rollup's mailbox roots for a partner with which it is suspended.",
        "It refuses while the pair's bridges have a deficit, and lists it.",
        "The pair runs xTs again when the resets of both admins have settled."
      })
  void resetRoots(
      @Option(names = "--partner", required = true, description = "the other rollup's chain id")
          ChainId partner,
      @Option(names = "--node", required = true, description = "your rollup's JSON-RPC") URI url,
      @Option(names = "--key-file", required = true, description = "your rollup's admin key")
          Path keyFile,
      @Option(
              names = "--partner-node",
              paramLabel = "<url>",
              description = "the other rollup's JSON-RPC; default: through --url")
          @Nullable URI partnerUrl,
      @Option(names = "--force", description = "reset even if the bridge has a deficit")
          boolean isForced,
      @Mixin NetworkOption network,
      @Mixin Output output)
      throws IOException {
    var key = KeyFiles.read(keyFile);
    var node = new NodeClient("the rollup", "--node", url);
    var chain = node.chain();
    // Reset this rollup's mailbox roots only if xTs with its partner are suspended. Otherwise the
    // two rollups' roots still match, and resetting one side would make them differ.
    var pair =
        network.service("slot-service").call(client -> client.slots().suspendedPairs()).stream()
            .filter(it -> it.chainIds().contains(chain) && it.chainIds().contains(partner))
            .filter(_ -> !partner.equals(chain))
            .findFirst()
            .orElseThrow(() ->
                new RefusedException(
                    "the pair of %d and %d is not suspended"
                        .formatted(chain.value(), partner.value())));
    var facts = JsonMapper.shared().createObjectNode();
    if (!pair.resetBy().contains(chain)) {
      var entry =
          findRollup(chain, network)
              .orElseThrow(
                  () -> new RefusedException("the network has no rollup " + chain.value()));
      var mailbox = entry.mailbox();
      var admin = node.read(mailbox, MailboxContract.admin());
      if (!admin.equals(key.address())) {
        throw new RefusedException("only the admin " + admin + " resets this mailbox");
      }
      if (!isForced) {
        var partnerNode =
            partnerUrl == null
                ? nodeOf(partner, network)
                : requireChain(
                    new NodeClient("the partner", "--partner-node", partnerUrl), partner);
        BridgedFunds.requireNoDeficit(
            new Side(chain, mailbox, node), new Side(partner, mailbox, partnerNode));
      }
      facts.put(
          "transaction",
          node.transact(key, mailbox, MailboxContract.resetRoots(partner)).toString());
    }
    var next =
        pair.resetBy().contains(partner)
            ? "the pair resumes when both resets have settled"
            : "the admin of %d runs 'rollup reset-roots --partner %d'"
                .formatted(partner.value(), chain.value());
    output.print(facts.put("next", next));
  }

  private static NodeClient requireChain(NodeClient node, ChainId chain) {
    if (!node.chain().equals(chain)) {
      throw new RefusedException(
          "the node has the chain %s. Name one of rollup %s with %s"
              .formatted(node.chain(), chain, node.source()));
    }
    return node;
  }

  static NodeClient nodeOf(ChainId chain, NetworkOption network) {
    return network.service("the network").call(client -> client.rollup(chain));
  }

  static Optional<RollupReport> findRollup(ChainId chain, NetworkOption network) {
    return network
        .service("slot-service")
        .call(client -> client.slots().registry())
        .rollups()
        .stream()
        .filter(it -> it.chainId().equals(chain))
        .findFirst();
  }
}
