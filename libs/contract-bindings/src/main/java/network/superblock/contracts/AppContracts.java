package network.superblock.contracts;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;

/**
 * One version of {@code Orders} and the token bridge. The versions run beside each other on one
 * mailbox and router, and a rollup need not have all of them. Each ABI is a superset of the
 * previous one. See docs/operators/upgrade.md, "New contracts".
 */
public record AppContracts(int version, Address orders, Address bridge) {

  private static final int NEWEST = 2;

  /** The code of version 1's executor, OpenZeppelin's {@code RelayedCall}, after its owner. */
  private static final Bytes RELAYED_CALL_END =
      Bytes.fromHex(
          "331460133611166022575f5ffd5b6014360360145f375f5f601436035f345f3560601c5af13d5f5f3e5f3d91604557fd5bf3");

  /** Caches the versions by mailbox, because deriving an address hashes the bytecode. */
  private static final Map<Address, List<AppContracts>> BY_MAILBOX = new ConcurrentHashMap<>();

  /**
   * Lists every version, oldest first, whether or not it is deployed. The result is cached for
   * good, so the mailbox must not come from a stranger.
   */
  public static List<AppContracts> all(Address mailbox) {
    return BY_MAILBOX.computeIfAbsent(mailbox, AppContracts::derive);
  }

  /** Returns the version that a new network gets. */
  public static AppContracts newest(Address mailbox) {
    return all(mailbox).getLast();
  }

  /** Finds the version whose {@code Orders} contract has this address. */
  public static Optional<AppContracts> withOrders(Address mailbox, Address orders) {
    return all(mailbox).stream().filter(it -> it.orders.equals(orders)).findFirst();
  }

  /** Finds the version whose bridge has this address. */
  public static Optional<AppContracts> withBridge(Address mailbox, Address bridge) {
    return all(mailbox).stream().filter(it -> it.bridge.equals(bridge)).findFirst();
  }

  private static List<AppContracts> derive(Address mailbox) {
    return List.of(
        derive(1, SharedContract.ofVersion1(mailbox)),
        derive(NEWEST, SharedContract.ofVersion2(mailbox)));
  }

  private static AppContracts derive(int version, List<SharedContract> ordersAndBridge) {
    return new AppContracts(
        version, ordersAndBridge.getFirst().address(), ordersAndBridge.getLast().address());
  }

  public boolean isNewest() {
    return version == NEWEST;
  }

  /** Returns whether users can open orders on chain, with {@link OrdersContract#open}. */
  public boolean hasOnchainOrders() {
    return version > 1;
  }

  /** Returns whether the bridge refuses a token until the rollup's admin has chosen its limit. */
  public boolean requiresLimits() {
    return version > 1;
  }

  /** Returns the implementation of which all wrapped tokens are clones. */
  public Address wrapperCode() {
    return BridgeContract.wrapperCode(bridge);
  }

  /** Returns the implementation of which all remote accounts are clones. */
  public Address accountCode() {
    return BridgeContract.accountCode(bridge);
  }

  /** Returns the implementation of the executors and escrows; empty if they are not clones. */
  public Optional<Address> executorCode() {
    return version > 1 ? Optional.of(Abi.createAddress(orders, 1)) : Optional.empty();
  }

  /** Computes the result of the bridge's {@code wrapperOf}. */
  public Address wrapperOf(ChainId home, Address token) {
    return Clones.addressOf(bridge, Keccak256.hash(Abi.encode(home, token)), wrapperCode());
  }

  /** Computes the result of the bridge's {@code accountOf}. */
  public Address accountOf(ChainId home, Address owner) {
    return Clones.addressOf(bridge, Keccak256.hash(Abi.encode(home, owner)), accountCode());
  }

  /** Computes the result of {@code Orders.executorOf}. */
  public Address executorOf(Address user) {
    var salt = AbiWord.of(user);
    return executorCode()
        .map(code -> Clones.addressOf(orders, salt, code))
        .orElseGet(() -> Create2Deployer.addressOf(orders, salt, relayedCallCreation()));
  }

  /**
   * Computes the account that holds the input of an on-chain order.
   *
   * @throws java.util.NoSuchElementException unless this version {@link #hasOnchainOrders}
   */
  public Address escrowOf(Hash32 orderId) {
    return Clones.addressOf(orders, orderId, executorCode().orElseThrow());
  }

  /** Returns how the code of each executor starts. */
  Bytes executorStart() {
    return executorCode()
        .map(Clones::startOf)
        .orElseGet(() -> Bytes.fromHex("73").concat(orders.bytes()));
  }

  private Bytes relayedCallCreation() {
    return Bytes.fromHex("60475f8160095f39f3").concat(executorStart()).concat(RELAYED_CALL_END);
  }
}
