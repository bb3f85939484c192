package network.superblock.contracts;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;

/**
 * Computes the addresses of a network's contracts and of the accounts that they deploy, and
 * recognizes those accounts by their code. Thread-safe.
 */
public final class NetworkAccounts {

  /** An ERC-1167 clone's code has the address of its implementation between these two parts. */
  private static final Bytes CLONE_START = Bytes.fromHex("363d3d373d3d3d363d73");

  private static final Bytes CLONE_END = Bytes.fromHex("5af43d82803e903d91602b57fd5bf3");

  /** The code of OpenZeppelin's {@code RelayedCall}, after the address of its owner. */
  private static final Bytes EXECUTOR_END =
      Bytes.fromHex(
          "331460133611166022575f5ffd5b6014360360145f375f5f601436035f345f3560601c5af13d5f5f3e5f3d91604557fd5bf3");

  /** Caches the instances by mailbox, because deriving an address hashes the bytecode. */
  private static final Map<Address, NetworkAccounts> BY_MAILBOX = new ConcurrentHashMap<>();

  private final Address router;
  private final Address orders;
  private final Address bridge;
  private final Bytes wrapperStart;
  private final Bytes executorStart;
  private final Set<Address> contracts;

  private NetworkAccounts(Address mailbox) {
    this.router = CallRouterContract.address(mailbox);
    this.orders = OrdersContract.address(mailbox);
    this.bridge = BridgeContract.address(mailbox);
    this.wrapperStart = CLONE_START.concat(BridgeContract.wrapperCode(bridge).bytes());
    this.executorStart = Bytes.fromHex("73").concat(orders.bytes());
    this.contracts =
        Set.of(
            mailbox,
            router,
            orders,
            bridge,
            CallRouterContract.adapter(mailbox),
            CallRouterContract.proxyCode(router),
            BridgeContract.wrapperCode(bridge),
            BridgeContract.accountCode(bridge),
            Permit2.ADDRESS);
  }

  /** Returns the accounts of a registered rollup's mailbox. The result is cached for good. */
  public static NetworkAccounts of(Address mailbox) {
    return BY_MAILBOX.computeIfAbsent(mailbox, NetworkAccounts::new);
  }

  public Address bridge() {
    return bridge;
  }

  public Address orders() {
    return orders;
  }

  /** Returns whether the address is one of the contracts that every rollup of the network has. */
  public boolean isNetworkContract(Address address) {
    return contracts.contains(address);
  }

  /** Returns whether code, or its first word, belongs to a wrapped token. */
  public boolean isWrapper(Bytes code) {
    return startsWith(wrapperStart, code);
  }

  /** Returns whether code, or its first word, belongs to the executor of a user's orders. */
  public boolean isExecutor(Bytes code) {
    return startsWith(executorStart, code);
  }

  /** Computes the result of the bridge's {@code accountOf}. */
  public Address accountOf(ChainId home, Address owner) {
    var creation =
        Bytes.fromHex("3d602d80600a3d3981f3").concat(cloneCode(BridgeContract.accountCode(bridge)));
    return Create2Deployer.addressOf(bridge, Keccak256.hash(Abi.encode(home, owner)), creation);
  }

  /** Computes the result of the router's {@code proxyOf}. */
  public Address proxyOf(ChainId home, Address account) {
    var creation =
        Bytes.fromHex("61006d3d81600a3d39f3")
            .concat(cloneCode(CallRouterContract.proxyCode(router)))
            .concat(Abi.encode(home, account));
    return Create2Deployer.addressOf(router, Hash32.ZERO, creation);
  }

  /** Computes the result of {@code Orders.executorOf}. */
  public Address executorOf(Address user) {
    var creation = Bytes.fromHex("60475f8160095f39f3").concat(executorStart).concat(EXECUTOR_END);
    return Create2Deployer.addressOf(orders, AbiWord.of(user), creation);
  }

  private static Bytes cloneCode(Address implementation) {
    return CLONE_START.concat(implementation.bytes()).concat(CLONE_END);
  }

  private static boolean startsWith(Bytes start, Bytes code) {
    return code.size() >= start.size() && code.slice(0, start.size()).equals(start);
  }
}
