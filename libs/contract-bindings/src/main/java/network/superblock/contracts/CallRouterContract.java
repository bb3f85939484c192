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

/**
 * Encodes calls of the router contract, which carries ordinary contract calls between rollups. See
 * docs/apps/calls.md.
 */
public final class CallRouterContract {

  /** The maximum number of view function calls to other rollups per xT. */
  public static final int MAX_VIEW_REQUESTS = 8;

  /** The selector of the function through which a proxy makes a view call to another rollup. */
  public static final Bytes LOOK_UP = CALL_ROUTER.selector("lookUp");

  private static final Bytes VIEW_MISSING = Abi.selector("ViewMissing(bytes)");

  /** Caches the call router's address by mailbox, because deriving it hashes the bytecode. */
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

  /** Returns the call router's address, the same on every rollup that has this mailbox. */
  public static Address address(Address mailbox) {
    return BY_MAILBOX.computeIfAbsent(mailbox, it -> Create2Deployer.addressOf(creation(it)));
  }

  /** Returns the address of the network's ERC-7786 cross-chain messaging adapter. */
  public static Address adapter(Address mailbox) {
    return Create2Deployer.addressOf(ERC7786_ADAPTER.creation(address(mailbox)));
  }

  /** Encodes a router call that executes one cross-rollup call from each listed rollup. */
  public static Bytes serve(List<ChainId> callers) {
    return CALL_ROUTER.call("serve", callers);
  }

  /** Reads the address of the local proxy for an account of another rollup. */
  public static ContractCall<Address> proxyOf(ChainId chain, Address account) {
    return CALL_ROUTER.query(AbiValues::address, "proxyOf", chain, account);
  }

  /** Returns the address of the code to which all of a router's proxies delegate. */
  public static Address proxyCode(Address router) {
    return Abi.createAddress(router, 1);
  }

  /** Returns whether the calldata is a proxy's test for a static call. */
  public static boolean isProbe(Bytes input) {
    return CALL_ROUTER.isCallOf("probeWrite", input);
  }

  /** Encodes a call of a contract on another rollup. {@code caller} must be its sender. */
  public static Bytes forward(ChainId chain, Address target, Address caller, Bytes data) {
    return CALL_ROUTER.call("forward", chain, target, caller, data);
  }

  /** Returns whether the calldata makes a cross-rollup call that awaits a result. */
  public static boolean isForward(Bytes input) {
    return CALL_ROUTER.isCallOf("forward", input);
  }

  public static boolean isServe(Bytes input) {
    return CALL_ROUTER.isCallOf("serve", input);
  }

  /** Encodes a call that runs view functions for rollup {@code home} and sends it the results. */
  public static Bytes runViews(ChainId home, List<ViewRequest> requests) {
    return CALL_ROUTER.call("runViews", home, requests.stream().map(ViewRequest::encoded).toList());
  }

  /** Encodes the router call that caches the results of other rollups' view functions. */
  public static Bytes readViewResults(List<ViewRequest> requests) {
    return CALL_ROUTER.call(
        "readViewResults", requests.stream().map(ViewRequest::encoded).toList());
  }

  /** Returns true if the calldata runs view functions for another rollup or reads such results. */
  public static boolean fetchesViews(Bytes input) {
    return CALL_ROUTER.isCallOf("runViews", input) || isReadViewResults(input);
  }

  public static boolean isReadViewResults(Bytes input) {
    return CALL_ROUTER.isCallOf("readViewResults", input);
  }

  /**
   * Returns the gas that a router call needs in its gas limit beyond what it uses. Only a call that
   * runs view functions for another rollup needs any, because each view gets a fixed gas limit.
   */
  public static long gasHeadroomOf(Bytes input) {
    return CALL_ROUTER.isCallOf("runViews", input) ? 310_000 : 0;
  }

  /**
   * Finds the {@code ViewMissing} errors, which request another rollup's view function results, in
   * return or revert data. Scans every offset, because a contract such as Multicall3 embeds
   * failures in its own result.
   */
  public static List<ViewRequest> missingViewsIn(Bytes data) {
    var head = VIEW_MISSING.concat(Abi.encode((long) AbiWord.SIZE));
    var found = new ArrayList<ViewRequest>();
    for (var at = 0; at + head.size() <= data.size(); at++) {
      if (data.get(at) == head.get(0) && data.slice(at, at + head.size()).equals(head)) {
        var end = Math.min(data.size(), at + head.size() + AbiWord.SIZE + ViewRequest.MAX_SIZE);
        viewRequestIn(data.slice(at + Abi.SELECTOR_SIZE, end)).ifPresent(found::add);
      }
    }
    return found;
  }

  /** Encodes the error with which the router requests a view's result. */
  public static Bytes viewMissing(ViewRequest request) {
    return VIEW_MISSING.concat(Abi.encode(request.encoded()));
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
