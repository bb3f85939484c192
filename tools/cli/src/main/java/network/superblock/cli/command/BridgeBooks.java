package network.superblock.cli.command;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import network.superblock.cli.clock.ThisMachine;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.BridgeContract.Book;
import network.superblock.contracts.ContractCall;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;

/**
 * The amount of each token that a bridge has locked for, or minted from, one other rollup.
 *
 * @param isComplete false if the list may be truncated; its length is capped, because anybody can
 *     add tokens to a bridge
 */
public record BridgeBooks(List<Book> books, boolean isComplete) {

  /** The number of tokens whose bridge balances one eth_call reads, well within its gas limit. */
  private static final int PAGE = 250;

  private static final int MAX_BOOKS = 5_000;
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  /** Makes read-only calls to one rollup's bridge. */
  public interface Bridge {
    <R> R read(ContractCall<R> function);

    /** Returns one version of the bridge, at a node's latest block. */
    static Bridge on(NodeClient node, AppContracts version) {
      return new Bridge() {
        @Override
        public <R> R read(ContractCall<R> function) {
          return node.read(version.bridge(), function);
        }
      };
    }
  }

  /**
   * Reads how much of each token a bridge has locked for, or minted from, one other rollup. A
   * bridge that is not deployed has no tokens.
   *
   * @param only the tokens to read, by their original addresses; empty for all
   */
  public static BridgeBooks read(Bridge bridge, ChainId peer, List<Address> only) {
    if (!only.isEmpty() && !bridge.read(BridgeContract.isDeployed())) {
      return new BridgeBooks(List.of(), true);
    }
    var books = new ArrayList<Book>();
    for (var token : only) {
      books.add(bridge.read(BridgeContract.bookOf(peer, token)));
      var wrapper = bridge.read(BridgeContract.wrapperOf(peer, token));
      books.add(bridge.read(BridgeContract.bookOf(peer, wrapper)));
    }
    var end = ThisMachine.now().plus(READ_TIMEOUT);
    var isComplete = !only.isEmpty();
    while (!isComplete && books.size() < MAX_BOOKS && ThisMachine.now().isBefore(end)) {
      var page = bridge.read(BridgeContract.books(peer, books.size(), PAGE));
      page.stream().limit(PAGE).forEach(books::add);
      isComplete = page.size() < PAGE;
    }
    return new BridgeBooks(List.copyOf(books), isComplete);
  }

  /**
   * Compares what this bridge has locked with the wrappers that its partner has minted for it. If a
   * list of tokens is incomplete, the tokens that it lacks are left out.
   *
   * @return the deficit by the token's original address; negative for a surplus
   */
  public SequencedMap<Address, BigInteger> deficitsTowards(BridgeBooks partner) {
    var locked = amounts(false);
    var wrapped = partner.amounts(true);
    // Take the tokens of both bridges, since a half-executed transfer leaves a token on only one.
    var deficits = new LinkedHashMap<Address, BigInteger>();
    locked.forEach((token, amount) -> deficits.put(token, amount.negate()));
    wrapped.forEach((token, amount) -> deficits.merge(token, amount, BigInteger::add));
    deficits.keySet().removeIf(token -> !isComplete && !locked.containsKey(token));
    deficits.keySet().removeIf(token -> !partner.isComplete && !wrapped.containsKey(token));
    return deficits;
  }

  /** Returns the wrapped supplies or the locked amounts, by the original token's address. */
  private SequencedMap<Address, BigInteger> amounts(boolean ofWrappers) {
    var amounts = new LinkedHashMap<Address, BigInteger>();
    books.stream()
        .filter(book -> book.isWrapper() == ofWrappers)
        .forEach(book -> amounts.put(book.homeToken(), book.amount()));
    return amounts;
  }

  /** Formats a bridge's hourly token limit as a number, or as {@code none} if unlimited. */
  public static String textOf(BigInteger limit) {
    return limit.equals(BridgeContract.NO_LIMIT) ? "none" : limit.toString();
  }
}
