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

/** Calls of the token bridge. See docs/apps/tokens.md. */
public final class BridgeContract {

  /**
   * One call that the sender's account makes on the other rollup. All addresses are on that rollup.
   *
   * @param token the token to offer: by an allowance, or as the call's value if it is ether
   * @param amount how much of it to offer, or {@link #ALL}
   * @param amountAt the offset in {@code data} of a word that the offered amount replaces, or zero
   */
  public record Call(Address target, Address token, BigInteger amount, int amountAt, Bytes data) {

    /** Stands for all that the account has gained of a token during the request. */
    public static final BigInteger ALL = BigInteger.TWO.pow(256).subtract(BigInteger.ONE);

    /** Returns a call that is offered all that the account has gained of a token. */
    public static Call withAll(Address target, Address token, Bytes data) {
      return new Call(target, token, ALL, 0, data);
    }
  }

  /**
   * A request to bridge tokens, make calls with them, and bridge the proceeds back.
   *
   * @param token its address on the caller's rollup
   * @param returnToken its address on its home rollup
   */
  public record Request(
      ChainId chain,
      Address token,
      BigInteger amount,
      List<Call> calls,
      ChainId returnHome,
      Address returnToken,
      BigInteger minimum,
      Address receiver) {}

  /**
   * A token's bridged balance and limits for one peer rollup, in the token's smallest unit.
   *
   * @param token its address on the queried rollup
   * @param homeToken its address on its home rollup
   * @param amount the amount locked for the peer, or a wrapper's supply
   * @param limit the hourly limit, or {@link #NO_LIMIT}; zero also if {@link #hasLimit} is false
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

  /** A wrapped token's home rollup, and the address of the original there. */
  public record Origin(ChainId home, Address token) {}

  /** A scheduled increase of a bridged token's hourly limit, effective at timestamp {@code at}. */
  public record Raise(BigInteger limit, Instant at) {}

  /** The hourly limit that the bridge reports for an unlimited token. */
  public static final BigInteger NO_LIMIT = BigInteger.TWO.pow(208).subtract(BigInteger.ONE);

  private BridgeContract() {}

  /** Returns the newest bridge's address, the same on every rollup that has this mailbox. */
  public static Address address(Address mailbox) {
    return AppContracts.newest(mailbox).bridge();
  }

  /** Bridges the caller's tokens. Requires an allowance, except for wrapped tokens. */
  public static Bytes send(ChainId destination, Address token, BigInteger amount, Address to) {
    return TOKEN_BRIDGE.call("send", destination, token, amount, to);
  }

  public static Bytes sendAndCall(Request request) {
    return TOKEN_BRIDGE.call("sendAndCall", request);
  }

  public static boolean isSendAndCall(Bytes input) {
    return TOKEN_BRIDGE.isCallOf("sendAndCall", input);
  }

  /** Reads the address of a wrapped token, whether or not it is deployed yet. */
  public static ContractCall<Address> wrapperOf(ChainId home, Address token) {
    return TOKEN_BRIDGE.query(AbiValues::address, "wrapperOf", home, token);
  }

  /** Reads what a token wraps; empty unless this bridge has deployed it. */
  public static ContractCall<Optional<Origin>> originOf(Address token) {
    return TOKEN_BRIDGE.query(
        values -> {
          var home = values.number();
          return home == 0
              ? Optional.empty()
              : Optional.of(new Origin(new ChainId(home), values.address()));
        },
        "originOf",
        token);
  }

  /** Reads whether a bridge exists at the called address. */
  public static ContractCall<Boolean> isDeployed() {
    return new ContractCall<>(TOKEN_BRIDGE.call("router"), returned -> !returned.isEmpty());
  }

  /** Reads the account that holds tokens and makes calls for an address of another rollup. */
  public static ContractCall<Address> accountOf(ChainId chain, Address owner) {
    return TOKEN_BRIDGE.query(AbiValues::address, "accountOf", chain, owner);
  }

  /** Reads how much of a token the bridge has locked to back its wrapped token on a rollup. */
  public static ContractCall<BigInteger> locked(ChainId peer, Address token) {
    return TOKEN_BRIDGE.query(AbiValues::integer, "locked", peer, token);
  }

  /**
   * Encodes a donation of tokens to the bridge, to back wrapped tokens on a peer rollup for which
   * nothing is locked. Requires an allowance.
   */
  public static Bytes fill(ChainId peer, Address token, BigInteger amount) {
    return TOKEN_BRIDGE.call("fill", peer, token, amount);
  }

  /**
   * Encodes a change of the bridge's hourly limit for a token. A decrease applies at once, and an
   * increase after two days. Only the mailbox's admin may send it.
   */
  public static Bytes setHourlyLimit(ChainId peer, Address token, BigInteger limit) {
    return TOKEN_BRIDGE.call("setHourlyLimit", peer, token, limit);
  }

  /**
   * Encodes the choice of the default hourly limit for ether and for every rollup's wrapped ether.
   * A token adopts its default at its first transfer with a peer, and keeps it until {@link
   * #setHourlyLimit}. Only the mailbox's admin may send it.
   */
  public static Bytes setEtherLimit(BigInteger limit) {
    return TOKEN_BRIDGE.call("setEtherLimit", limit);
  }

  /** Reads ether's default hourly limit; zero if the admin has chosen none. */
  public static ContractCall<BigInteger> etherLimit() {
    return TOKEN_BRIDGE.query(AbiValues::integer, "etherLimit");
  }

  /**
   * Encodes the choice whether tokens without another choice are unlimited, instead of refused.
   * Only the mailbox's admin may send it.
   */
  public static Bytes setUnlimitedByDefault(boolean isUnlimited) {
    return TOKEN_BRIDGE.call("setUnlimitedByDefault", isUnlimited);
  }

  public static ContractCall<Boolean> unlimitedByDefault() {
    return TOKEN_BRIDGE.query(AbiValues::flag, "unlimitedByDefault");
  }

  /** Reads whether a choice of the admin applies to a token, without which it cannot be bridged. */
  public static ContractCall<Boolean> hasLimit(ChainId peer, Address token) {
    return TOKEN_BRIDGE.query(AbiValues::flag, "hasLimit", peer, token);
  }

  /** Reads the bridged balance and limits of a token, by its address on the queried rollup. */
  public static ContractCall<Book> bookOf(ChainId peer, Address token) {
    return TOKEN_BRIDGE.query(BridgeContract::book, "bookOf", peer, token);
  }

  /**
   * Reads a page of the bridge's per-token balances and hourly limits for one peer rollup, oldest
   * first. Empty if no bridge is deployed.
   */
  public static ContractCall<List<Book>> books(ChainId peer, long first, long count) {
    return new ContractCall<>(
        TOKEN_BRIDGE.call("books", peer, first, count),
        page -> page.isEmpty() ? List.of() : new AbiValues(page).list(BridgeContract::book));
  }

  /**
   * Encodes the two calls that a rollup's bridge receives the first time that another rollup sends
   * it ether or a token with 18 decimals: one deploys the wrapper, and one mints it. They succeed
   * only if they come from the local proxy of the other rollup's bridge.
   */
  public static List<Bytes> firstTransferFrom(
      ChainId home, Address token, String name, String symbol, BigInteger amount, Address to) {
    var packed = "%016x00%s%064x".formatted(home.value(), token.bytes().toHex(), amount);
    return List.of(
        TOKEN_BRIDGE.call("createWrapper", home, token, word(name), word(symbol), 18L),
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

  /** Returns the implementation of which all of a bridge's wrapped tokens are clones. */
  public static Address wrapperCode(Address bridge) {
    return Abi.createAddress(bridge, 1);
  }

  /** Returns the implementation of which all of a bridge's remote accounts are clones. */
  public static Address accountCode(Address bridge) {
    return Abi.createAddress(bridge, 2);
  }
}
