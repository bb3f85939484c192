package network.superblock.cli.rollup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RollupBridges;
import network.superblock.cli.network.Registry;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.SharedContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.Signature;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.RollupKind;

/**
 * The rollup admin's steps for joining a network. Idempotent: each run reads the state of L1 and
 * the rollup, and sends only the missing transactions.
 */
final class RollupSetup {

  // The rollup's gas is hard-coded, because its contracts are not deployed yet.
  private static final long DEPLOYMENT_GAS = 3_500_000;
  private static final long CALL_GAS = 150_000;

  /**
   * The coordinator account needs enough ether for this much gas, which exceeds the cost of any
   * call to the mailbox's {@code begin}. See docs/spec/mailbox.md, "The mailbox".
   */
  private static final long COORDINATOR_GAS = 7_000_000;

  private final NodeClient client;
  private final Registry registry;
  private final SigningKey key;
  private final Address admin;
  private final Address sequencer;
  private final Address coordinator;
  private final ChainId chain;
  private final RollupKind kind;
  private final List<Finding> findings = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();
  private boolean changesKeys;
  private boolean lacksPermit;

  /** The bridge whose admin has yet to choose a limit for ether. */
  private Optional<Address> lacksEtherLimit = Optional.empty();

  /** A transaction that the rollup's admin must send for the rollup to join the network. */
  private record Step(String what, NodeClient at, Address to, Bytes input, long gas) {}

  RollupSetup(
      NodeClient client,
      Registry registry,
      SigningKey key,
      Address sequencer,
      Address coordinator) {
    this.client = client;
    this.registry = registry;
    this.key = key;
    this.admin = key.address();
    this.sequencer = sequencer;
    this.coordinator = coordinator;
    this.chain = client.chain();
    this.kind = RollupChecks.kindOf(client);
  }

  ChainId chain() {
    return chain;
  }

  RollupKind kind() {
    return kind;
  }

  /** Plans the transactions that register a joining rollup's keys and set up its contracts. */
  void plan(RegisteredRollup entry, Optional<Signature> permit) {
    planRegistry(entry);
    planMailbox(entry.mailbox(), permit);
    planSharedContracts(entry.mailbox());
    if (!RollupBridges.on(client, entry.mailbox()).hasEtherLimit()) {
      lacksEtherLimit = Optional.of(BridgeContract.address(entry.mailbox()));
    }
  }

  /**
   * Plans the choice of ether's hourly limit, unless the bridge has one. Call it last, because it
   * may ask the user, and throws if there is no choice.
   */
  void planEtherLimit(EtherLimitOption option, Output output) {
    if (lacksEtherLimit.isPresent()) {
      var limit = option.require();
      var what = "set ether's hourly limit to " + EtherLimitOption.textOf(limit);
      var input = BridgeContract.setEtherLimit(limit);
      steps.add(new Step(what, client, lacksEtherLimit.get(), input, CALL_GAS));
    } else if (option.given().isPresent()) {
      output.say(
          "note",
          "rollup %s keeps its limit for ether; 'rollup limit' shows and changes it"
              .formatted(chain));
    }
  }

  /**
   * Checks that the admin of a not yet registered rollup can deploy our contracts on that rollup.
   */
  void checkBeforeAdmission() {
    checkDeployer();
    checkFunds("admin", admin, client, DEPLOYMENT_GAS + 2 * CALL_GAS + SharedContract.totalGas());
  }

  /** Returns true if the planned transactions replace the rollup's keys in the L1 registry. */
  boolean changesKeys() {
    return changesKeys;
  }

  /** Returns true if the mailbox needs a permit from the network's owner, and none was given. */
  boolean lacksPermit() {
    return lacksPermit;
  }

  /**
   * Returns the results of the checks for joining a network. Call it after planning the
   * transactions, because it checks that the admin can pay for their gas.
   */
  List<Finding> findings() {
    findings.addAll(0, List.of(RollupChecks.gasLimit(client), RollupChecks.gasToken(client)));
    checkFunds("coordinator", coordinator, client, COORDINATOR_GAS);
    // The rollup's admin must not share the coordinator's key, because the sequencer never includes
    // mempool transactions from the coordinator's account.
    findings.add(
        Finding.of(
            !admin.equals(coordinator),
            "admin",
            (admin.equals(coordinator) ? "needs" : "has") + " a key that is not the coordinator's",
            "Make one with 'keys generate'."));
    for (var node : List.of(client, registry.l1())) {
      var gas = steps.stream().filter(it -> it.at().equals(node)).mapToLong(Step::gas).sum();
      if (node.equals(client) && lacksEtherLimit.isPresent()) {
        gas += CALL_GAS;
      }
      if (gas > 0) {
        checkFunds("admin", admin, node, gas);
      }
    }
    return List.copyOf(findings);
  }

  List<String> steps() {
    return steps.stream().map(Step::what).toList();
  }

  void send(Output output) {
    for (var step : steps) {
      output.say("sent", step.at().transact(key, step.to(), step.input()) + " to " + step.what());
    }
  }

  private void planRegistry(RegisteredRollup entry) {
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
            client.block(NodeClient.at(anchor.number().value())).filter(anchor::equals).isPresent(),
            "registry",
            "names the anchor %d, %s".formatted(anchor.number().value(), anchor.hash()),
            "Your client has no such block. " + again));
    changesKeys = !entry.sequencer().equals(sequencer) || !entry.coordinator().equals(coordinator);
    if (changesKeys) {
      var input = RegistryContract.setKeys(chain, sequencer, coordinator);
      steps.add(
          new Step(
              "register the sequencer %s and the coordinator %s on L1"
                  .formatted(sequencer, coordinator),
              registry.l1(),
              registry.address(),
              input,
              registry.l1().estimate(entry.admin(), registry.address(), input)));
    }
  }

  private void planMailbox(Address mailbox, Optional<Signature> permit) {
    var exists = !client.codeAt(mailbox).isEmpty();
    var itsAdmin = exists ? client.read(mailbox, MailboxContract.admin()) : Address.ZERO;
    if (!itsAdmin.equals(Address.ZERO)) {
      findings.add(
          Finding.of(
              itsAdmin.equals(admin),
              "mailbox",
              "has the admin " + itsAdmin,
              "Use that admin's key, or take the role over as docs/operators/keys.md says."));
    }
    var request = PermitRequest.of(client, mailbox, admin, coordinator);
    if (request.isEmpty()) {
      if (!client.read(mailbox, MailboxContract.coordinator()).equals(coordinator)) {
        var input = MailboxContract.setCoordinator(coordinator);
        steps.add(
            new Step("switch on the coordinator " + coordinator, client, mailbox, input, CALL_GAS));
      }
      return;
    }
    if (permit.isEmpty()) {
      lacksPermit = true;
      return;
    }
    // A mailbox's address is derived from its owner, so the signer must yield the same address.
    var owner =
        permit
            .get()
            .signerOf(request.get().digest())
            .filter(it -> MailboxContract.address(it).equals(mailbox));
    if (owner.isEmpty()) {
      findings.add(
          Finding.bad(
              "mailbox",
              "needs the owner's permit for this chain, admin and coordinator",
              "Give the --permit that 'rollup admit' printed, and use the same version as the owner."));
      return;
    }
    if (request.get().replaces().isPresent()) {
      var input = MailboxContract.replaceCoordinator(coordinator, permit.get().bytes());
      steps.add(
          new Step(
              "give the mailbox the coordinator " + coordinator, client, mailbox, input, CALL_GAS));
      return;
    }
    if (!exists) {
      checkDeployer();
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
            "activate the mailbox with the coordinator " + coordinator,
            client,
            mailbox,
            MailboxContract.activate(coordinator, permit.orElseThrow().bytes()),
            CALL_GAS));
  }

  private void planSharedContracts(Address mailbox) {
    for (var contract : SharedContract.of(mailbox)) {
      if (client.codeAt(contract.address()).isEmpty()) {
        steps.add(
            new Step(
                "deploy the %s at %s".formatted(contract.name(), contract.address()),
                client,
                contract.deployer(),
                contract.deployment(),
                contract.gas()));
      }
    }
  }

  private void checkDeployer() {
    var exists = client.codeAt(Create2Deployer.ADDRESS).equals(Create2Deployer.CODE);
    findings.add(
        Finding.of(
            exists,
            "chain",
            (exists ? "has" : "needs") + " the CREATE2 deployer at " + Create2Deployer.ADDRESS,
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
}
