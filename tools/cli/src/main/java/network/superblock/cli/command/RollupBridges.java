package network.superblock.cli.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;

/**
 * The versions of the bridge that one rollup has, and the choices of limits that they lack.
 *
 * @param deployed oldest first
 */
public record RollupBridges(NodeClient node, List<AppContracts> deployed) {

  /**
   * A token by its origin, which is the same in every version of the bridge.
   *
   * @param address its address on its home rollup; zero for ether
   */
  public record Token(ChainId home, Address address) {

    /** Returns the token that a rollup's bridge books for a peer. */
    public static Token of(BridgeContract.Book book, ChainId rollup, ChainId peer) {
      return new Token(book.isWrapper() ? peer : rollup, book.homeToken());
    }

    /** Returns the token's own address on its home rollup, and its wrapper's on any other. */
    public Address on(ChainId rollup, AppContracts version) {
      return rollup.equals(home) ? address : version.wrapperOf(home, address);
    }
  }

  /** Finds the bridges at a node's latest block. */
  public static RollupBridges on(NodeClient node, Address mailbox) {
    return new RollupBridges(
        node,
        AppContracts.all(mailbox).stream()
            .filter(it -> node.read(it.bridge(), BridgeContract.isDeployed()))
            .toList());
  }

  /** Returns the version that a new network gets, if the rollup has it. */
  public Optional<AppContracts> newest() {
    return deployed.stream().filter(AppContracts::isNewest).findFirst();
  }

  /** Returns whether the newest bridge is deployed, and a default of its admin covers ether. */
  public boolean hasEtherLimit() {
    return newest()
        .map(AppContracts::bridge)
        .filter(bridge ->
            node.read(bridge, BridgeContract.etherLimit()).signum() > 0
                || node.read(bridge, BridgeContract.unlimitedByDefault()))
        .isPresent();
  }

  /** Returns whether the newest bridge refuses a token, because no choice of a limit covers it. */
  public boolean lacksLimit(ChainId peer, Token token) {
    return newest()
        .filter(it ->
            !node.read(it.bridge(), BridgeContract.hasLimit(peer, token.on(node.chain(), it))))
        .isPresent();
  }

  /**
   * Lists the tokens that an older bridge locks or wraps for a peer, and that the newest refuses.
   * The stream is lazy, because each token costs a request.
   */
  public Stream<Token> carriedWithoutLimit(ChainId peer, AppContracts version, BridgeBooks books) {
    if (version.requiresLimits()) {
      return Stream.empty();
    }
    return books.books().stream()
        .filter(book -> book.amount().signum() > 0)
        .map(book -> Token.of(book, node.chain(), peer))
        .filter(token -> lacksLimit(peer, token));
  }

  /** Reads what one version locks or wraps for a peer. See {@link BridgeBooks#read}. */
  public BridgeBooks books(AppContracts version, ChainId peer, List<Address> only) {
    return BridgeBooks.read(BridgeBooks.Bridge.on(node, version), peer, only);
  }

  /** Returns the words that tell an older version apart in a finding, and none for the newest. */
  public static String inVersion(AppContracts version) {
    return version.isNewest() ? "" : " in version %d of the bridge".formatted(version.version());
  }
}
