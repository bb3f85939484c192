package network.superblock.cli.rollup;

import static network.superblock.cli.command.RollupBridges.inVersion;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.cli.command.BridgeBooks;
import network.superblock.cli.command.RefusedException;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;

/** Refuses the commands that would strand users' funds in the bridge, and lists those funds. */
final class BridgedFunds {

  /** One rollup's bridges, and the node through which they are read. */
  record Side(ChainId chain, Address mailbox, NodeClient node) {}

  private BridgedFunds() {}

  /**
   * Throws unless nothing is locked for or by a rollup, and nothing more can be deposited. The
   * partners' bridges show both directions, even if the rollup is dishonest. Its own wrappers show
   * a deposit whose other leg has not run yet.
   *
   * @param openDeposits the reasons why a deposit may still arrive
   */
  static void requireNoneWith(Side own, List<Side> partners, List<String> openDeposits) {
    var leaving = own.chain();
    var findings = new ArrayList<>(openDeposits);
    for (var partner : partners) {
      for (var version : AppContracts.all(partner.mailbox())) {
        var books = read(partner, version, leaving, findings).books().stream();
        findings.addAll(locked(books, partner.chain(), leaving, version));
      }
      for (var version : AppContracts.all(own.mailbox())) {
        var books = read(own, version, partner.chain(), findings).books().stream();
        var wrappers = books.filter(BridgeContract.Book::isWrapper);
        findings.addAll(locked(wrappers, leaving, partner.chain(), version));
      }
    }
    refuseAny(
        findings,
        "funds in the bridge would be frozen unless rollup %s rejoins".formatted(leaving),
        "Let users bridge their tokens home first");
  }

  private static List<String> locked(
      Stream<BridgeContract.Book> books, ChainId rollup, ChainId peer, AppContracts version) {
    return books
        .filter(book -> book.amount().signum() > 0)
        .map(book -> {
          var home = book.isWrapper() ? peer : rollup;
          var away = book.isWrapper() ? rollup : peer;
          return "Rollup %s has locked %s for rollup %s%s."
              .formatted(home, amountOf(book), away, inVersion(version));
        })
        .toList();
  }

  /** Throws unless both bridges have locked enough for the wrappers that the other has minted. */
  static void requireNoDeficit(Side one, Side other) {
    var findings = new ArrayList<String>();
    for (var version : AppContracts.all(one.mailbox())) {
      var first = read(one, version, other.chain(), findings);
      var second = read(other, version, one.chain(), findings);
      findings.addAll(deficits(version, one.chain(), first, other.chain(), second));
      findings.addAll(deficits(version, other.chain(), second, one.chain(), first));
    }
    refuseAny(
        findings,
        "if the pair resumes with a deficit, the last users to bridge home lose their funds",
        "Cover each deficit with 'rollup fill' first");
  }

  private static List<String> deficits(
      AppContracts version, ChainId home, BridgeBooks locked, ChainId away, BridgeBooks wrapped) {
    return locked.deficitsTowards(wrapped).entrySet().stream()
        .filter(deficit -> deficit.getValue().signum() > 0)
        .map(deficit ->
            "Token %s of rollup %s has a deficit of %d towards rollup %s%s."
                .formatted(deficit.getKey(), home, deficit.getValue(), away, inVersion(version)))
        .toList();
  }

  /** Reads a bridge's balances for one peer, and adds a finding if some of them remain unknown. */
  private static BridgeBooks read(
      Side side, AppContracts version, ChainId peer, List<String> findings) {
    try {
      var bridge = BridgeBooks.Bridge.on(side.node(), version);
      var books = BridgeBooks.read(bridge, peer, List.of());
      if (!books.isComplete()) {
        findings.add(
            "The bridge of rollup %s has more tokens than this command reads."
                .formatted(side.chain()));
      }
      return books;
    } catch (NodeException e) {
      findings.add(
          "This command cannot read the bridge of rollup %s: %s"
              .formatted(side.chain(), e.getMessage()));
      return new BridgeBooks(List.of(), false);
    }
  }

  private static String amountOf(BridgeContract.Book book) {
    return book.homeToken().equals(Address.ZERO)
        ? new BigDecimal(book.amount(), 18).stripTrailingZeros().toPlainString() + " ether"
        : "%d units of token %s".formatted(book.amount(), book.homeToken());
  }

  private static void refuseAny(List<String> findings, String danger, String remedy) {
    if (!findings.isEmpty()) {
      throw new RefusedException(
          "%s:\n  %s\n%s. In an emergency, add --force"
              .formatted(danger, String.join("\n  ", new LinkedHashSet<>(findings)), remedy));
    }
  }
}
