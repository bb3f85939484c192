package network.superblock.cli.rollup;

import java.math.BigInteger;
import java.util.List;
import network.superblock.cli.command.BridgeBooks;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.RollupBridges;
import network.superblock.cli.command.RollupBridges.Token;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.BridgeContract.Book;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Shows and changes the hourly limits in every version of one rollup's bridge. A change sends only
 * what is missing, so it can be repeated after any failure.
 */
final class RollupLimits {

  private static final String NOT_CHOSEN = "not chosen";

  private final RollupBridges bridges;
  private final NodeClient node;
  private final ChainId chain;
  private final Output output;

  RollupLimits(NodeClient node, Address mailbox, Output output) {
    this.bridges = RollupBridges.on(node, mailbox);
    this.node = node;
    this.chain = node.chain();
    this.output = output;
    if (bridges.deployed().isEmpty()) {
      throw new RefusedException(
          "rollup %s has no bridge of the mailbox %s. Run 'rollup join'".formatted(chain, mailbox));
    }
  }

  /** Finds the origin of an address on this rollup, which may be a wrapper of any version. */
  Token tokenAt(Address address) {
    return bridges.deployed().stream()
        .flatMap(it -> node.read(it.bridge(), BridgeContract.originOf(address)).stream())
        .map(origin -> new Token(origin.home(), origin.token()))
        .findFirst()
        .orElseGet(() -> new Token(chain, address));
  }

  /** Prints the defaults, and each token that a bridge has carried. */
  void show(List<ChainId> partners) {
    bridges
        .newest()
        .ifPresentOrElse(
            newest -> output.item(defaults(newest, facts())), () -> output.note(lacksNewest()));
    for (var partner : partners) {
      for (var version : bridges.deployed()) {
        var books = bridges.books(version, partner, List.of());
        books.books().forEach(book -> print(facts(partner, version), book));
        bridges
            .carriedWithoutLimit(partner, version, books)
            .forEach(token -> show(partner, token, newest()));
        if (!books.isComplete()) {
          output.note("The bridge has more tokens than this command reads. Name one with --token.");
        }
      }
    }
  }

  /** Prints one token's limit in every version. */
  void show(ChainId partner, Token token) {
    bridges.deployed().forEach(version -> show(partner, token, version));
  }

  private void show(ChainId partner, Token token, AppContracts version) {
    var facts = facts(partner, version);
    var book = bookOf(partner, token, version);
    if (version.requiresLimits() && bridges.lacksLimit(partner, token)) {
      output.item(withToken(facts, book).put("limit", NOT_CHOSEN));
    } else {
      print(facts, book);
    }
  }

  /** Limits a token in every version, because each version has its own balances and limits. */
  void set(SigningKey admin, ChainId partner, Token token, BigInteger limit) {
    for (var version : bridges.deployed()) {
      var facts = facts(partner, version);
      // Raising a bridge limit takes effect after two days. Do not resend a pending increase,
      // because that would restart the delay.
      if (bookOf(partner, token, version)
          .raise()
          .filter(it -> it.limit().equals(limit))
          .isEmpty()) {
        var input = BridgeContract.setHourlyLimit(partner, token.on(chain, version), limit);
        facts.put("transaction", node.transact(admin, version.bridge(), input).toString());
      }
      print(facts, bookOf(partner, token, version));
    }
  }

  /**
   * Limits ether and the partners' wrapped ether. The default covers only the partners with which
   * no ether has moved yet, so this also sets the limit for each of today's partners.
   */
  void setEther(SigningKey admin, List<ChainId> partners, BigInteger limit) {
    bridges.newest().ifPresent(it -> setDefault(admin, BridgeContract.setEtherLimit(limit)));
    for (var partner : partners) {
      set(admin, partner, new Token(chain, Address.ZERO), limit);
      set(admin, partner, new Token(partner, Address.ZERO), limit);
    }
  }

  void setUnlimitedByDefault(SigningKey admin, boolean isUnlimited) {
    setDefault(admin, BridgeContract.setUnlimitedByDefault(isUnlimited));
  }

  private void setDefault(SigningKey admin, Bytes input) {
    var sent = node.transact(admin, newest().bridge(), input);
    output.item(defaults(newest(), facts().put("transaction", sent.toString())));
  }

  private AppContracts newest() {
    return bridges.newest().orElseThrow(() -> new RefusedException(lacksNewest()));
  }

  private String lacksNewest() {
    return "rollup %s lacks the newest version of the bridge. Run 'rollup join' again"
        .formatted(chain);
  }

  private ObjectNode defaults(AppContracts version, ObjectNode facts) {
    var ether = node.read(version.bridge(), BridgeContract.etherLimit());
    var isUnlimited = node.read(version.bridge(), BridgeContract.unlimitedByDefault());
    var otherwise = isUnlimited ? "none" : NOT_CHOSEN;
    return facts
        .put("version", version.version())
        .put("etherPerHour", ether.signum() > 0 ? EtherLimitOption.textOf(ether) : otherwise)
        .put("otherTokens", isUnlimited ? "unlimited" : "refused");
  }

  private Book bookOf(ChainId partner, Token token, AppContracts version) {
    var address = token.on(chain, version);
    var book = node.read(version.bridge(), BridgeContract.bookOf(partner, address));
    // The bridge does not know the origin of a wrapper that it has not deployed yet.
    return new Book(address, token.address(), book.amount(), book.limit(), book.raise());
  }

  private static ObjectNode withToken(ObjectNode facts, Book book) {
    facts.put("token", book.token().toString());
    return book.isWrapper() ? facts.put("wraps", book.homeToken().toString()) : facts;
  }

  private void print(ObjectNode facts, Book book) {
    withToken(facts, book).put("limit", BridgeBooks.textOf(book.limit()));
    book.raise()
        .ifPresent(raise ->
            facts
                .put("raisedTo", BridgeBooks.textOf(raise.limit()))
                .put("raisedAt", raise.at().toString()));
    output.item(facts);
  }

  private ObjectNode facts(ChainId partner, AppContracts version) {
    return facts().put("version", version.version()).put("partner", partner.value());
  }

  private ObjectNode facts() {
    return JsonMapper.shared().createObjectNode().put("rollup", chain.value());
  }
}
