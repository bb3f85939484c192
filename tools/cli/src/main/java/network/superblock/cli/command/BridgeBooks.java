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
 * A bridge's per-token balances for one peer rollup, oldest first. The number read is capped,
 * because anybody can add tokens.
 *
 * @param isComplete false if the list may be truncated
 */
public record BridgeBooks(List<Book> books, boolean isComplete) {

  /**
   * How many tokens' bridge balances one eth_call reads. That costs under 6 million gas, and
   * sequencers allow 16 million.
   */
  private static final int PAGE = 250;

  private static final int MAX_BOOKS = 5_000;
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  /** Makes read-only calls to one rollup's bridge. */
  public interface Bridge {
    <R> R read(ContractCall<R> function);
  }

  /**
   * Reads a bridge's locked or wrapped amount of each token, for one peer rollup.
   *
   * @param only the wanted tokens' addresses on their home rollups; empty for all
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
