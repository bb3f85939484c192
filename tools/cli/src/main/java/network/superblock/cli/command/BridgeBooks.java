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
 * One bridge's books towards one peer, the oldest first. Anybody can add tokens, so only so many
 * are read.
 *
 * @param isComplete false if the bridge may have more of the books that were asked for
 */
public record BridgeBooks(List<Book> books, boolean isComplete) {

  /** A page costs under 6 million gas, and a sequencer allows 16 million for a call. */
  private static final int PAGE = 250;

  private static final int MOST = 5_000;
  private static final Duration LONGEST = Duration.ofSeconds(5);

  /** Calls one rollup's bridge without a transaction. */
  public interface Bridge {
    <R> R read(ContractCall<R> function);
  }

  /**
   * Reads the books, and passes on what {@code bridge} throws.
   *
   * @param only the wanted tokens, each by its address at its home; empty for all
   */
  public static BridgeBooks read(Bridge bridge, ChainId peer, List<Address> only) {
    var books = new ArrayList<Book>();
    for (var token : only) {
      books.add(bridge.read(BridgeContract.bookOf(peer, token)));
      var wrapper = bridge.read(BridgeContract.wrapperOf(peer, token));
      books.add(bridge.read(BridgeContract.bookOf(peer, wrapper)));
    }
    var end = ThisMachine.now().plus(LONGEST);
    var isComplete = !only.isEmpty();
    while (!isComplete && books.size() < MOST && ThisMachine.now().isBefore(end)) {
      var page = bridge.read(BridgeContract.books(peer, books.size(), PAGE));
      page.stream().limit(PAGE).forEach(books::add);
      isComplete = page.size() < PAGE;
    }
    return new BridgeBooks(List.copyOf(books), isComplete);
  }

  /** Writes an hourly limit as {@code rollup limit} takes it. */
  public static String textOf(BigInteger limit) {
    return limit.equals(BridgeContract.NO_LIMIT) ? "none" : limit.toString();
  }
}
