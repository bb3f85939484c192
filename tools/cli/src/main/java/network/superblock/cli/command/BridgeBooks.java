package network.superblock.cli.command;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.superblock.cli.clock.ThisMachine;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.BridgeContract.Book;
import network.superblock.contracts.ContractCall;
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
  }

  /**
   * Reads how much of each token a bridge has locked for, or minted from, one other rollup.
   *
   * @param only the tokens to read, by their original addresses; empty for all
   */
  public static BridgeBooks read(Bridge bridge, ChainId peer, List<Address> only) {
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

  /** Formats a bridge's hourly token limit as a number, or as {@code none} if unlimited. */
  public static String textOf(BigInteger limit) {
    return limit.equals(BridgeContract.NO_LIMIT) ? "none" : limit.toString();
  }
}
