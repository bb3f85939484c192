package network.superblock.cli.doctor;

import static network.superblock.cli.command.RollupBridges.inVersion;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import network.superblock.api.slot.RollupReport;
import network.superblock.cli.command.BridgeBooks;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.RollupBridges;
import network.superblock.cli.command.UnreachableException;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.BridgeContract.Book;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;

/**
 * Warns about a rollup that lacks the newest bridge, and about tokens whose hourly limit is not
 * chosen, is absent, or is about to rise.
 */
final class LimitChecks {

  private static final int MAX_LINES = 10;
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final String NARROW = "name the tokens that matter with --token";

  private final RollupReport rollup;
  private final NodeClient node;
  private final List<Finding> unchosen = new ArrayList<>();
  private final List<Finding> raises = new ArrayList<>();
  private final List<Finding> unlimited = new ArrayList<>();
  private boolean hasMore;

  private LimitChecks(RollupReport rollup, NodeClient node) {
    this.rollup = rollup;
    this.node = node;
  }

  /**
   * Checks the limits on how many tokens each active rollup's bridge may release or mint per hour.
   *
   * @param only the tokens to check; empty for all
   */
  static List<Finding> of(URI url, List<Address> only) throws InterruptedException {
    var network = new NamedService("slot-service", url);
    List<RollupReport> rollups;
    try {
      rollups = network.call(client -> client.slots().registry()).rollups();
    } catch (RefusedException | UnreachableException e) {
      return List.of(
          Finding.warning(
              "the hourly limits", "cannot be checked", String.valueOf(e.getMessage())));
    }
    // Check the bridge's limits towards deactivated rollups too, because a forged message could
    // still drain the tokens locked for them.
    var peers = rollups.stream().map(RollupReport::chainId).toList();
    var checks =
        rollups.stream()
            .filter(RollupReport::active)
            .map(it -> new LimitChecks(it, network.call(client -> client.rollup(it.chainId()))))
            .toList();
    var tasks = checks.stream().<Callable<List<Finding>>>map(it -> () -> it.check(peers, only));
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var results =
          threads.invokeAll(tasks.toList(), TIMEOUT.toSeconds(), TimeUnit.SECONDS).iterator();
      var findings = new ArrayList<Finding>();
      for (var check : checks) {
        var result = results.next();
        findings.addAll(
            result.isCancelled()
                ? List.of(check.warning("takes too long to read", NARROW))
                : result.resultNow());
      }
      return List.copyOf(findings);
    }
  }

  private List<Finding> check(List<ChainId> peers, List<Address> only) {
    var findings = new ArrayList<Finding>();
    try {
      var bridges = RollupBridges.on(node, rollup.mailbox());
      if (bridges.newest().isEmpty()) {
        findings.add(
            warning(
                "lacks version %d of the contracts"
                    .formatted(AppContracts.newest(rollup.mailbox()).version()),
                "its admin runs superblock rollup join again; see docs/operators/upgrade.md, New contracts"));
      } else if (!bridges.hasEtherLimit()) {
        findings.add(
            warning(
                "has no choice of an hourly limit for ether",
                "its admin runs superblock rollup limit --ether-per-hour <ether>"));
      }
      for (var peer : peers) {
        if (!peer.equals(rollup.chainId())) {
          checkPeer(bridges, peer, only);
        }
      }
    } catch (NodeException e) {
      findings.add(
          warning("cannot be read at /rpc/" + rollup.chainId(), String.valueOf(e.getMessage())));
    }
    findings.addAll(raises);
    findings.addAll(unchosen);
    findings.addAll(unlimited);
    if (hasMore) {
      findings.add(warning("has more tokens than the doctor shows", NARROW));
    }
    if (findings.isEmpty()) {
      var tokens = only.isEmpty() ? "no token" : "none of these tokens";
      findings.add(
          Finding.good(subject(), "locks or wraps %s without an hourly limit".formatted(tokens)));
    }
    return findings;
  }

  private void checkPeer(RollupBridges bridges, ChainId peer, List<Address> only) {
    for (var version : bridges.deployed()) {
      var read = bridges.books(version, peer, only);
      hasMore |= !read.isComplete();
      read.books().forEach(book -> checkBook(version, peer, book));
      bridges
          .carriedWithoutLimit(peer, version, read)
          .limit(MAX_LINES + 1)
          .forEach(token ->
              add(
                  unchosen,
                  "carries token %s of rollup %s%s, but the newest version refuses it for rollup %s"
                      .formatted(token.address(), token.home(), inVersion(version), peer),
                  "its admin chooses a limit with superblock rollup limit --token %s --home %s --partner %s --per-hour <amount>"
                      .formatted(token.address(), token.home(), peer)));
    }
  }

  private void checkBook(AppContracts version, ChainId peer, Book book) {
    var command =
        "superblock rollup limit --partner %s --token %s --per-hour".formatted(peer, book.token());
    book.raise()
        .ifPresent(raise ->
            add(
                raises,
                "raises the hourly limit of token %s from rollup %s to %s at %s%s"
                    .formatted(
                        book.token(),
                        peer,
                        BridgeBooks.textOf(raise.limit()),
                        raise.at(),
                        inVersion(version)),
                "if its admin did not request that, the key is stolen; %s %d cancels it"
                    .formatted(command, book.limit())));
    if (book.amount().signum() > 0 && book.limit().equals(BridgeContract.NO_LIMIT)) {
      var held =
          book.isWrapper()
              ? "has minted %d of the wrapper %s for rollup %s"
              : "locks %d of token %s for rollup %s";
      add(
          unlimited,
          held.formatted(book.amount(), book.token(), peer)
              + " without an hourly limit"
              + inVersion(version),
          "if the token has value, its rollup's admin runs %s <amount>".formatted(command));
    }
  }

  private void add(List<Finding> lines, String what, String remedy) {
    if (lines.size() < MAX_LINES) {
      lines.add(warning(what, remedy));
    } else {
      hasMore = true;
    }
  }

  private Finding warning(String what, String remedy) {
    return Finding.warning(subject(), what, remedy);
  }

  private String subject() {
    return "the bridge of rollup " + rollup.chainId();
  }
}
