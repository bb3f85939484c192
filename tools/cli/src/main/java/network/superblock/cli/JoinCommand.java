package network.superblock.cli;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.superblock.cli.service.Finding;
import network.superblock.cli.service.ServiceClient;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.SharedContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.Signature;
import network.superblock.protocol.RollupKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/**
 * The admin's half of joining. It keeps no state: each run compares the two chains with the
 * options, and sends what is missing.
 */
@Command(
    name = "join",
    description = {
      "Checks a rollup, and sets up its contracts and its keys, as the rollup's admin.",
      "The first run prints the command with which the network's owner admits the rollup.",
      "It sends nothing unless every check passes. You can run it again after any failure."
    })
final class JoinCommand implements Callable<Integer> {

  // These are upper bounds, since a node cannot estimate a call of a contract that is still
  // missing.
  private static final long DEPLOYMENT_GAS = 3_500_000;
  private static final long CALL_GAS = 150_000;

  /** The largest {@code begin} uses less. See docs/protocol.md, "The mailbox". */
  private static final long COORDINATOR_GAS = 6_000_000;

  @Option(names = "--node", required = true, description = "the execution client's JSON-RPC")
  private URI url = URI.create("");

  @Option(names = "--op-node", description = "op-node's JSON-RPC; for the OP Stack")
  private @Nullable URI opNode;

  @Option(names = "--sequencer", description = "sequencer-service's HTTP; for the OP Stack")
  private @Nullable URI sequencer;

  @Option(names = "--unsafe-interval", description = "op-conductor's setting, in seconds")
  private @Nullable Integer unsafeInterval;

  @Mixin private RollupKeys keys = new RollupKeys();

  @Option(names = "--key-file", required = true, description = "the admin's key")
  private Path keyFile = Path.of("");

  @Option(names = "--permit", description = "the signature that 'rollup admit' has printed")
  private @Nullable Signature permit;

  @Option(names = "--dry-run", description = "check and print, but send nothing")
  private boolean dryRun;

  @Mixin private RegistryOption registry = new RegistryOption();
  @Mixin private ApiKeyOption apiKey = new ApiKeyOption();
  @Mixin private Output output = new Output();

  private final List<Finding> findings = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();

  /** A transaction of the admin. */
  private record Step(String what, NodeClient at, Address to, Bytes input, long gas) {}

  @Override
  public Integer call() throws IOException {
    var key = KeyFiles.read(keyFile);
    var admin = key.address();
    var client = new NodeClient("the rollup", "--node", url);
    var chain = client.chain();
    var kind = RollupChecks.kindOf(client);
    findings.addAll(RollupChecks.client(client));
    if (kind == RollupKind.OP_STACK) {
      checkOpStack(chain);
    }
    checkFunds("coordinator", keys.coordinator(), client, COORDINATOR_GAS);
    // The sequencer keeps the coordinator's transactions out of the pool part.
    findings.add(
        Finding.of(
            !admin.equals(keys.coordinator()),
            "admin",
            "needs a key that is not the coordinator's",
            "Make one with 'keys generate'."));
    var entry = registry.active(chain);
    if (entry.isPresent()) {
      planRegistry(entry.get(), kind, admin, client);
      planMailbox(entry.get(), admin, client);
      planSharedContracts(entry.get().mailbox(), client);
    } else {
      checkDeployer(client);
      checkFunds("admin", admin, client, DEPLOYMENT_GAS + CALL_GAS + SharedContract.TOTAL_GAS);
    }
    for (var node : List.of(client, registry.l1())) {
      var gas = steps.stream().filter(it -> it.at().equals(node)).mapToLong(Step::gas).sum();
      if (gas > 0) {
        checkFunds("admin", admin, node, gas);
      }
    }

    findings.forEach(output::finding);
    if (!findings.stream().allMatch(Finding::good)) {
      return end(Exit.NO, "nothing was sent. Mend what is BAD, and run this again");
    }
    if (entry.isEmpty()) {
      return end(Exit.NO, admission(chain, kind, admin));
    }
    steps.forEach(step -> say("will", step.what()));
    if (dryRun) {
      return end(Exit.OK, steps.isEmpty() ? "nothing is missing" : "run this without --dry-run");
    }
    for (var step : steps) {
      say("sent", step.at().send(key, step.to(), step.input()) + " to " + step.what());
    }
    return end(
        Exit.OK,
        kind == RollupKind.OP_STACK
            ? "when 'slots current' lists the rollup, run 'rollup mode on'"
            : "the rollup takes part when L1 has finalized its entry");
  }

  private void checkOpStack(ChainId chain) {
    if (opNode == null || sequencer == null) {
      throw new RefusedException("this is an OP Stack chain, so give --op-node and --sequencer");
    }
    var mode =
        new ServiceClient("the sequencer", sequencer, apiKey.read(), "--sequencer")
            .get("/api/v1/sequencer/mode");
    var node = new NodeClient("op-node", "--op-node", opNode);
    findings.addAll(RollupChecks.opStack(chain, node, mode, Optional.ofNullable(unsafeInterval)));
  }

  private void planRegistry(
      RegisteredRollup entry, RollupKind kind, Address admin, NodeClient client) {
    var again = "The network's owner must take the rollup out and admit it again.";
    var anchor = entry.anchor();
    findings.add(
        Finding.of(
            entry.admin().equals(admin),
            "registry",
            "names the admin " + entry.admin(),
            "Use that admin's key."));
    findings.add(
        Finding.of(entry.kind() == kind, "registry", "names the kind " + entry.kind(), again));
    findings.add(
        Finding.of(
            client
                .block("0x" + Long.toHexString(anchor.number().value()))
                .filter(anchor::equals)
                .isPresent(),
            "registry",
            "names the anchor %d, %s".formatted(anchor.number().value(), anchor.hash()),
            "Your client has no such block. " + again));
    if (!entry.sequencer().equals(keys.sequencer())
        || !entry.coordinator().equals(keys.coordinator())) {
      steps.add(
          new Step(
              "register the sequencer %s and the coordinator %s on L1"
                  .formatted(keys.sequencer(), keys.coordinator()),
              registry.l1(),
              registry.address(),
              RegistryContract.setKeys(entry.chain(), admin, keys.sequencer(), keys.coordinator()),
              CALL_GAS));
    }
  }

  private void planMailbox(RegisteredRollup entry, Address admin, NodeClient client) {
    var mailbox = entry.mailbox();
    var exists = !client.codeAt(mailbox).isEmpty();
    var itsAdmin = exists ? client.read(mailbox, MailboxContract.admin()) : RollupKeys.UNSET;
    if (!itsAdmin.equals(RollupKeys.UNSET)) {
      findings.add(
          Finding.of(
              itsAdmin.equals(admin),
              "mailbox",
              "has the admin " + itsAdmin,
              "That admin must call its setAdmin(address)."));
      if (!client.read(mailbox, MailboxContract.coordinator()).equals(keys.coordinator())) {
        steps.add(
            new Step(
                "give the mailbox the coordinator " + keys.coordinator(),
                client,
                mailbox,
                MailboxContract.setCoordinator(keys.coordinator()),
                CALL_GAS));
      }
      return;
    }
    // The mailbox's address follows from its owner, so it shows whether the right key has signed.
    var signature = permit;
    var owner =
        Optional.ofNullable(signature)
            .flatMap(it -> it.signerOf(MailboxContract.permitHash(entry.chain(), admin)))
            .filter(it -> MailboxContract.address(it).equals(mailbox));
    if (signature == null || owner.isEmpty()) {
      findings.add(
          Finding.bad(
              "mailbox",
              "needs the owner's permit for this chain and this admin",
              "Give the --permit that 'rollup admit' printed, and use the same version as the owner."));
      return;
    }
    if (!exists) {
      checkDeployer(client);
      steps.add(
          new Step(
              "deploy the mailbox at " + mailbox,
              client,
              Create2Deployer.ADDRESS,
              MailboxContract.deployment(owner.get()),
              DEPLOYMENT_GAS));
    }
    steps.add(
        new Step(
            "activate the mailbox with the coordinator " + keys.coordinator(),
            client,
            mailbox,
            MailboxContract.activate(keys.coordinator(), signature.bytes()),
            CALL_GAS));
  }

  private void planSharedContracts(Address mailbox, NodeClient client) {
    for (var contract : SharedContract.of(mailbox)) {
      if (client.codeAt(contract.address()).isEmpty()) {
        steps.add(
            new Step(
                "deploy the %s at %s".formatted(contract.name(), contract.address()),
                client,
                Create2Deployer.ADDRESS,
                contract.deployment(),
                contract.gas()));
      }
    }
  }

  private void checkDeployer(NodeClient client) {
    findings.add(
        Finding.of(
            client.codeAt(Create2Deployer.ADDRESS).equals(Create2Deployer.CODE),
            "chain",
            "needs the CREATE2 deployer at " + Create2Deployer.ADDRESS,
            "Deploy the deterministic deployment proxy first."));
  }

  private void checkFunds(String who, Address account, NodeClient node, long gas) {
    var missing = node.shortfall(account, gas);
    findings.add(
        Finding.of(
            missing.signum() == 0,
            who,
            (missing.signum() == 0 ? "has" : "needs") + " funds on " + node.name(),
            "Send at least %d wei to %s.".formatted(missing, account)));
  }

  private String admission(ChainId chain, RollupKind kind, Address admin) {
    return ("ask the network's owner to run: ./superblock rollup admit --chain %d --kind %s --admin %s"
            + " --sequencer-address %s --coordinator-address %s --registry %s"
            + " --endpoint <your sequencer's URL> --node <the owner's node> --key-file <owner.key>"
            + " --l1 <the owner's L1 node>")
        .formatted(
            chain.value(), kind, admin, keys.sequencer(), keys.coordinator(), registry.address());
  }

  private int end(int code, String next) {
    say("next", next);
    return code;
  }

  private void say(String name, String text) {
    output.item(JsonMapper.shared().createObjectNode().put(name, text));
  }
}
