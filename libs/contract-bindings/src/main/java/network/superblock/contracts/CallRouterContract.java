package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.CALL_ROUTER;
import static network.superblock.contracts.ContractArtifact.ERC7786_ADAPTER;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;

/** Calls of the router, which carries ordinary calls between rollups. See docs/apps/calls.md. */
public final class CallRouterContract {

  /** The maximum number of remote view requests per xT. */
  public static final int MAX_VIEW_REQUESTS = 8;

  /** Caches router addresses: each xT needs one, and deriving it hashes the router's code. */
  private static final Map<Address, Address> BY_MAILBOX = new ConcurrentHashMap<>();

  /**
   * A request to run a view function on another rollup. See docs/apps/calls.md, "Views".
   *
   * @param chain the rollup that runs the view
   * @param encoded that rollup's ID (8 bytes), the caller, the target and the call data
   */
  public record ViewRequest(ChainId chain, Bytes encoded) {
    private static final int MIN_SIZE = 48;
    private static final int MAX_SIZE = 896;
  }

  private CallRouterContract() {}

  /** Returns the router's address on every rollup of the network that has this mailbox. */
  public static Address address(Address mailbox) {
    return BY_MAILBOX.computeIfAbsent(mailbox, it -> Create2Deployer.addressOf(creation(it)));
  }

  /** Returns the address of the ERC-7786 adapter that uses this router. */
  public static Address adapter(Address mailbox) {
    return Create2Deployer.addressOf(ERC7786_ADAPTER.creation(address(mailbox)));
  }

  /** Encodes a call that executes one incoming call from each listed rollup, in order. */
  public static Bytes serve(List<ChainId> callers) {
    return CALL_ROUTER.call("serve", callers);
  }

  /** Reads the address of the local proxy for an account of another rollup. */
  public static ContractCall<Address> proxyOf(ChainId chain, Address account) {
    return CALL_ROUTER.query(AbiValues::address, "proxyOf", chain, account);
  }

  public static boolean isServe(Bytes input) {
    return CALL_ROUTER.isCallOf("serve", input);
  }

  /** Encodes a call that runs the requested views and sends their results to {@code home}. */
  public static Bytes runViews(ChainId home, List<ViewRequest> requests) {
    return CALL_ROUTER.call("runViews", home, requests.stream().map(ViewRequest::encoded).toList());
  }

  /** Encodes a call that reads and caches remote view results for the following transactions. */
  public static Bytes readViewResults(List<ViewRequest> requests) {
    return CALL_ROUTER.call(
        "readViewResults", requests.stream().map(ViewRequest::encoded).toList());
  }

  /** Returns true if the input is a router call that runs remote views or reads their results. */
  public static boolean fetchesViews(Bytes input) {
    return CALL_ROUTER.isCallOf("runViews", input)
        || CALL_ROUTER.isCallOf("readViewResults", input);
  }

  /**
   * Returns how far a router transaction's gas limit must exceed its gas use. Running views for
   * another rollup needs this headroom, because each view must be offered a fixed amount of gas.
   */
  public static long gasHeadroomOf(Bytes input) {
    return CALL_ROUTER.isCallOf("runViews", input) ? 310_000 : 0;
  }

  /**
   * Finds each {@code ViewMissing} error in return or revert data. Scans every offset, because a
   * contract such as Multicall3 embeds failures in its own result.
   */
  public static List<ViewRequest> missingViewsIn(Bytes data) {
    var head = Abi.selector("ViewMissing(bytes)").concat(Abi.encode((long) AbiWord.SIZE));
    var found = new ArrayList<ViewRequest>();
    for (var at = 0; at + head.size() <= data.size(); at++) {
      if (data.get(at) == head.get(0) && data.slice(at, at + head.size()).equals(head)) {
        var end = Math.min(data.size(), at + head.size() + AbiWord.SIZE + ViewRequest.MAX_SIZE);
        viewRequestIn(data.slice(at + Abi.SELECTOR_SIZE, end)).ifPresent(found::add);
      }
    }
    return found;
  }

  private static Optional<ViewRequest> viewRequestIn(Bytes arguments) {
    try {
      var encoded = new AbiValues(arguments).bytes();
      var chain =
          encoded.size() < ViewRequest.MIN_SIZE ? 0 : ByteBuffer.wrap(encoded.toArray()).getLong();
      return chain > 0
          ? Optional.of(new ViewRequest(new ChainId(chain), encoded))
          : Optional.empty();
    } catch (AbiMismatchException _) {
      return Optional.empty();
    }
  }

  static Bytes creation(Address mailbox) {
    return CALL_ROUTER.creation(mailbox);
  }
}
