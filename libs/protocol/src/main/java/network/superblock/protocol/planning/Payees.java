package network.superblock.protocol.planning;

import java.util.List;
import network.superblock.ethereum.Address;

/**
 * The accounts that keep ether or tokens from a simulated leg. The queue needs them to refuse a
 * payment that would be lost. See docs/spec/queue.md, "Receivers".
 *
 * @param paid omits the leg's senders, which have keys
 * @param executorProxies the addresses that represent the executors of the leg's orders on other
 *     rollups
 */
public record Payees(List<Payee> paid, List<Address> executorProxies) {

  /** The most entries of each list. It bounds the work that a leg's logs can cause. */
  public static final int MAX = 128;

  public static final Payees NONE = new Payees(List.of(), List.of());

  /** An account that a leg pays. */
  public record Payee(Address account, Kind kind) {}

  /** The kind of a paid account on the paying rollup, once the leg has run. */
  public enum Kind {
    /** A precompile, or the zero address if it gets ether. */
    RESERVED_ADDRESS,
    /** One of the network's contracts, or the bridge if it does not record the payment. */
    NETWORK_CONTRACT,
    WRAPPED_TOKEN,
    MULTICALL,
    /** The remote account of one of this rollup's users, which exists only on other rollups. */
    REMOTE_ACCOUNT_AT_HOME,
    /** The executor of one of the leg's orders. */
    EXECUTOR,
    WITHOUT_CODE,
    OTHER_CONTRACT
  }

  /**
   * Validates the lists, which may come from a malicious rollup.
   *
   * @throws IllegalArgumentException if one exceeds {@link #MAX}
   */
  public Payees {
    paid = List.copyOf(paid);
    executorProxies = List.copyOf(executorProxies);
    if (paid.size() > MAX || executorProxies.size() > MAX) {
      throw new IllegalArgumentException("a leg reports at most " + MAX + " payees");
    }
  }
}
