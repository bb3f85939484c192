package network.superblock.contracts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.contracts.ContractArtifact.TOKEN_BRIDGE;

import java.math.BigInteger;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.transaction.Wei;

/** Calls of the token bridge. See docs/apps/bridge.md. */
public final class BridgeContract {

  /**
   * Takes tokens to another rollup, calls a contract there, and brings back what it pays.
   *
   * @param token its address on the caller's rollup
   * @param returnToken its address at its home
   */
  public record Call(
      ChainId chain,
      Address token,
      BigInteger amount,
      Address target,
      Bytes data,
      ChainId returnHome,
      Address returnToken,
      BigInteger minimum,
      Address receiver) {}

  /**
   * A token's book towards one peer. Amounts are in the token's smallest unit.
   *
   * @param token its address on the rollup that was asked
   * @param homeToken its address at its home
   * @param amount what is locked for the peer, or a wrapper's supply
   * @param limit the hourly limit, or {@link #NO_LIMIT}
   */
  public record Book(
      Address token,
      Address homeToken,
      BigInteger amount,
      BigInteger limit,
      Optional<Raise> raise) {

    public boolean isWrapper() {
      return !token.equals(homeToken);
    }
  }

  /** A higher hourly limit, which holds from the first block whose time is {@code at} or later. */
  public record Raise(BigInteger limit, Instant at) {}

  /** The bridge reports this hourly limit for a token that has none. */
  public static final BigInteger NO_LIMIT = BigInteger.TWO.pow(208).subtract(BigInteger.ONE);

  private BridgeContract() {}

  /** Returns the contract's address on every rollup of the network that has this mailbox. */
  public static Address address(Address mailbox) {
    return Create2Deployer.addressOf(creation(mailbox));
  }

  /** Moves the caller's tokens. A token at its home needs an allowance. */
  public static Bytes send(ChainId destination, Address token, BigInteger amount, Address to) {
    return TOKEN_BRIDGE.call("send", destination, token, amount, to);
  }

  public static Bytes sendAndCall(Call call) {
    return TOKEN_BRIDGE.call("sendAndCall", call);
  }

  /** Asks for a wrapper's address, whether or not it exists yet. */
  public static ContractCall<Address> wrapperOf(ChainId home, Address token) {
    return TOKEN_BRIDGE.query(AbiValues::address, "wrapperOf", home, token);
  }

  /** Asks for the account that targets must pay for a sender of that rollup. */
  public static ContractCall<Address> executorOf(ChainId chain, Address sender) {
    return TOKEN_BRIDGE.query(AbiValues::address, "executorOf", chain, sender);
  }

  /** Asks a token's home how much of it backs the wrapper on that rollup. */
  public static ContractCall<BigInteger> locked(ChainId peer, Address token) {
    return TOKEN_BRIDGE.query(AbiValues::integer, "locked", peer, token);
  }

  /** Locks the caller's tokens for a peer that mints nothing for them. It needs an allowance. */
  public static Bytes fill(ChainId peer, Address token, BigInteger amount) {
    return TOKEN_BRIDGE.call("fill", peer, token, amount);
  }

  /** Lowers a limit at once, or raises it after two days. Only the mailbox's admin may call it. */
  public static Bytes setHourlyLimit(ChainId peer, Address token, BigInteger limit) {
    return TOKEN_BRIDGE.call("setHourlyLimit", peer, token, limit);
  }

  /** Asks for the book of a token or a wrapper, by its address on the rollup that is asked. */
  public static ContractCall<Book> bookOf(ChainId peer, Address token) {
    return TOKEN_BRIDGE.query(BridgeContract::book, "bookOf", peer, token);
  }

  /** Asks for a page of books, of which the oldest is number 0. A missing bridge has none. */
  public static ContractCall<List<Book>> books(ChainId peer, long first, long count) {
    return new ContractCall<>(
        TOKEN_BRIDGE.call("books", peer, first, count),
        page -> page.isEmpty() ? List.of() : new AbiValues(page).list(BridgeContract::book));
  }

  /**
   * Returns the two calls that the home's bridge makes here when ether moves for the first time.
   * Only that bridge's proxy may make them.
   */
  public static List<Bytes> firstEtherFrom(ChainId home, Wei amount, Address to) {
    var packed = "%016x%042x%064x".formatted(home.value(), 0, amount.amount());
    return List.of(
        TOKEN_BRIDGE.call("createWrapper", home, Address.ZERO, word("Ether"), word("ETH"), 18L),
        TOKEN_BRIDGE
            .selector("receiveTokens")
            .concat(Bytes.fromHex("0x" + packed))
            .concat(Bytes.of(to.toArray())));
  }

  private static Hash32 word(String text) {
    return Hash32.of(Arrays.copyOf(text.getBytes(UTF_8), AbiWord.SIZE));
  }

  private static Book book(AbiValues values) {
    return new Book(
        values.address(),
        values.address(),
        values.integer(),
        values.integer(),
        raise(values.integer(), values.number()));
  }

  private static Optional<Raise> raise(BigInteger limit, long at) {
    if (at > Instant.MAX.getEpochSecond()) {
      throw new AbiMismatchException("a time is too large");
    }
    return at == 0 ? Optional.empty() : Optional.of(new Raise(limit, Instant.ofEpochSecond(at)));
  }

  static Bytes creation(Address mailbox) {
    return TOKEN_BRIDGE.creation(CallRouterContract.address(mailbox));
  }
}
