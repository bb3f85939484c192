package network.superblock.cli.rollup;

import static org.web3j.protocol.core.DefaultBlockParameterName.LATEST;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import network.superblock.api.slot.RollupReport;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UnreachableException;
import network.superblock.cli.command.Waiting;
import network.superblock.cli.network.L1Setup;
import network.superblock.cli.network.NetworkFolder;
import network.superblock.cli.network.NetworkSettings;
import network.superblock.cli.network.NetworkSettings.Setting;
import network.superblock.cli.network.NewRollup;
import network.superblock.cli.network.Registry;
import network.superblock.cli.network.SafeBatch;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.RollupKind;

/**
 * Adds all rollups that 'network init' configured to the network, acting as both network owner and
 * rollup admin.
 *
 * <p>Deploys each rollup's mailbox before registering the rollup on L1, so that every registered
 * rollup can run xTs.
 */
final class FolderJoin {

  /** The timeout for a node's first response, since a new port-forward takes time to open. */
  private static final Duration FIRST_RESPONSE_TIMEOUT = Duration.ofSeconds(30);

  private final NetworkFolder folder;
  private final NetworkSettings settings;
  private final Registry registry;
  private final SigningKey owner;
  private final NamedService slots;
  private final NamedService store;
  private final Output output;

  FolderJoin(NetworkFolder folder, Optional<URI> l1, URI network, Output output)
      throws IOException {
    this.folder = folder;
    this.settings = new NetworkSettings(folder);
    if (!settings.has(Setting.COMPLETE)) {
      throw new RefusedException("'network init' has not finished a network in " + folder.root());
    }
    this.registry = new Registry(settings.l1(l1), settings.address(Setting.REGISTRY));
    this.owner = KeyFiles.read(folder.ownerKey());
    this.slots = new NamedService("slot-service", network);
    this.store = new NamedService("block-store-service", network);
    this.output = output;
  }

  int run(Optional<ChainId> only, EtherLimitOption etherLimit, boolean dryRun, Duration wait)
      throws IOException {
    Waiting.forPending(registry.l1(), owner.address(), output);
    var chains = only.map(this::named).orElseGet(this::notDeactivated);
    var setups = new ArrayList<RollupSetup>();
    var calls = new ArrayList<Registry.Call>();
    var findings = new ArrayList<Finding>();
    for (var chain : chains) {
      awaitResponse(
          node(chain), wait.compareTo(FIRST_RESPONSE_TIMEOUT) < 0 ? wait : FIRST_RESPONSE_TIMEOUT);
      var setup = plan(new NewRollup(folder, chain), calls);
      setups.add(setup);
      if (only.isEmpty() && setup.changesKeys()) {
        findings.add(
            Finding.bad(
                chain + " registry",
                "names other keys than the folder",
                "Name one rollup with --chain. That one then gets the folder's keys."));
      }
      for (var it : setup.findings()) {
        findings.add(new Finding(chain + " " + it.subject(), it.good(), it.what(), it.remedy()));
      }
    }
    var isOwner = registry.owner().equals(owner.address());
    if (isOwner && !calls.isEmpty()) {
      findings.add(ownersFunds(calls));
    }
    findings.forEach(output::finding);
    if (!findings.stream().allMatch(Finding::good)) {
      return end(Exit.NO, "nothing was sent. Fix what is BAD, and run this again");
    }
    setups.forEach(it -> it.planEtherLimit(etherLimit, output));
    setups.forEach(
        it -> it.steps().forEach(step -> output.say("will", step + " on " + it.chain())));
    calls.forEach(call -> output.say("will", call.what()));
    if (dryRun) {
      return end(Exit.OK, "run this without --dry-run");
    }

    var heads = new TreeMap<ChainId, BlockNumber>();
    for (var setup : setups) {
      output.say("rollup", setup.chain().toString());
      setup.send(output);
      heads.put(setup.chain(), node(setup.chain()).block(LATEST).orElseThrow().number());
    }
    var batch = folder.file("join.safe.json");
    if (!isOwner && !calls.isEmpty()) {
      return end(Exit.NO, SafeBatch.write(batch, registry, calls));
    }
    Files.deleteIfExists(batch);
    for (var call : calls) {
      var hash = registry.l1().transact(owner, registry.address(), call.input());
      output.say("sent", hash + " to " + call.what());
    }
    return awaitNetwork(heads, wait)
        ? end(Exit.OK, chains + " take part. Run: helm test superblock --logs --timeout 45m")
        : end(
            Exit.NO,
            "all transactions are sent, but --wait has expired. Run this again, or run 'doctor'");
  }

  private List<ChainId> named(ChainId chain) {
    if (!settings.rollups().contains(chain)) {
      throw new RefusedException(
          "%s has no rollup %s. Add it with 'network init --rollup'"
              .formatted(folder.root(), chain));
    }
    return List.of(chain);
  }

  /** Returns the configured rollups, except those that were deactivated in the L1 registry. */
  private List<ChainId> notDeactivated() {
    var chains = new ArrayList<>(settings.rollups());
    for (var entry : registry.rollups()) {
      if (!entry.active() && chains.remove(entry.chain())) {
        output.say(
            "note",
            "the rollup %s was deactivated; --chain reactivates it".formatted(entry.chain()));
      }
    }
    if (chains.isEmpty()) {
      throw new RefusedException(folder.root() + " has no rollup to join");
    }
    return chains;
  }

  /**
   * Plans the transactions with which a rollup joins the network.
   *
   * @param calls receives the transactions that the registry's owner must send
   * @return the transactions that the rollup's admin must send
   */
  private RollupSetup plan(NewRollup rollup, List<Registry.Call> calls) throws IOException {
    var node = node(rollup.chain());
    var admin = KeyFiles.read(rollup.adminKey());
    // Prefer the sequencer's .next key file, which holds the new key during a key rotation.
    var next = folder.secret(rollup.sequencer() + ".key.next");
    var sequencer = KeyFiles.read(Files.exists(next) ? next : rollup.sequencerKey()).address();
    var coordinator = KeyFiles.read(rollup.coordinatorKey()).address();
    var admission =
        new Admission(
            rollup.chain(),
            RollupKind.STANDALONE,
            admin.address(),
            sequencer,
            coordinator,
            rollup.endpoint());
    var admitted = admission.plan(registry, owner.address(), node, Optional.of(0L), false);
    calls.addAll(admitted.calls());
    var setup = new RollupSetup(node, registry, admin, sequencer, coordinator);
    setup.plan(admitted.entry(), admitted.permit().map(request -> owner.sign(request.digest())));
    return setup;
  }

  private Finding ownersFunds(List<Registry.Call> calls) {
    var l1 = registry.l1();
    var gas =
        calls.stream()
            .mapToLong(call -> l1.estimate(owner.address(), registry.address(), call.input()))
            .sum();
    var missing = l1.shortfall(owner.address(), gas);
    return Finding.of(
        missing.signum() == 0,
        "owner",
        (missing.signum() == 0 ? "has" : "needs") + " funds on L1",
        "Send at least %s to %s.".formatted(L1Setup.ether(missing), owner.address()));
  }

  private NodeClient node(ChainId chain) {
    return new NodeClient(
        "the rollup " + chain, "--url", slots.call(client -> client.rpcUrl(chain)));
  }

  /** Waits until the node responds. A timeout is ignored: the next call reports the failure. */
  private static void awaitResponse(NodeClient node, Duration limit) {
    var _ =
        Waiting.until(
            limit,
            () -> {
              try {
                return node.block(LATEST).isPresent();
              } catch (NodeException _) {
                return false;
              }
            });
  }

  private boolean awaitNetwork(SortedMap<ChainId, BlockNumber> heads, Duration limit) {
    var printed = new AtomicReference<>("");
    return Waiting.until(
        limit,
        () -> {
          var obstacle = obstacle(heads);
          obstacle
              .filter(text -> !text.equals(printed.getAndSet(text)))
              .ifPresent(text -> output.say("waiting", text));
          return obstacle.isEmpty();
        });
  }

  /**
   * Returns why the joining rollups cannot run xTs yet; empty if they can. The publisher must list
   * each rollup in the current slot, and the block store must have that rollup's recent blocks.
   */
  private Optional<String> obstacle(SortedMap<ChainId, BlockNumber> heads) {
    try {
      var listed =
          slots.call(client -> client.slots().registry()).rollups().stream()
              .filter(RollupReport::inCurrentSlot)
              .map(RollupReport::chainId)
              .toList();

      for (var head : heads.entrySet()) {
        var chain = head.getKey();
        if (!listed.contains(chain)) {
          return Optional.of(
              "until L1 has finalized the entry of %s; Ethereum takes about 15 minutes"
                  .formatted(chain));
        }
        var newest = store.call(client -> client.blocks().list(chain, 1, null)).items();
        var verified = newest.isEmpty() ? 0 : newest.getFirst().number().value();
        if (verified < head.getValue().value()) {
          return Optional.of(
              "until the network has verified the blocks of %s up to %d"
                  .formatted(chain, head.getValue().value()));
        }
      }
      return Optional.empty();
    } catch (RefusedException | UnreachableException e) {
      return Optional.of("because " + e.getMessage());
    }
  }

  private int end(int code, String next) {
    output.say("next", next);
    return code;
  }
}
