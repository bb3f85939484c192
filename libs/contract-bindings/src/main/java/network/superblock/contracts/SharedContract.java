package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.ERC7786_ADAPTER;
import static network.superblock.contracts.ContractArtifact.ORDERS;
import static network.superblock.contracts.ContractArtifact.ORDERS_V1;
import static network.superblock.contracts.ContractArtifact.TOKEN_BRIDGE;
import static network.superblock.contracts.ContractArtifact.TOKEN_BRIDGE_V1;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;

/**
 * A contract for apps that has the same address on every rollup. It has no owner, so anybody may
 * deploy it.
 *
 * @param name the contract's display name
 * @param deployer the contract that creates it with CREATE2, and to which {@link #deployment} goes:
 *     the {@link Create2Deployer}, or the {@code Orders} contract that deploys its own bridge
 * @param gas an upper bound for its deployment
 * @param children how many contracts its constructor creates
 */
public record SharedContract(
    String name, Address deployer, Hash32 salt, Bytes initCode, long gas, int children) {

  /** Describes a contract that the {@link Create2Deployer} deploys. */
  public SharedContract(String name, Hash32 salt, Bytes initCode, long gas, int children) {
    this(name, Create2Deployer.ADDRESS, salt, initCode, gas, children);
  }

  /** Lists the contracts that a new network gets on every rollup, in deployment order. */
  public static List<SharedContract> of(Address mailbox) {
    var router = CallRouterContract.creation(mailbox);
    return Stream.of(
            List.of(
                new SharedContract("call router", Hash32.ZERO, router, 3_500_000, 1),
                adapter(mailbox)),
            ofVersion2(mailbox),
            List.of(
                new SharedContract(
                    "Permit2 contract", Permit2.SALT, Permit2.creation(), 2_300_000, 0)))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns an upper bound for the gas to deploy all contracts of {@link #of} on one rollup. */
  public static long totalGas() {
    return of(Address.ZERO).stream().mapToLong(SharedContract::gas).sum();
  }

  /** Lists version 1 of {@code Orders} and the bridge, which a new network does not get. */
  public static List<SharedContract> ofVersion1(Address mailbox) {
    var creation = ORDERS_V1.creation(CallRouterContract.address(mailbox));
    var orders = new SharedContract("orders contract", Hash32.ZERO, creation, 2_500_000, 0);
    var bridge = TOKEN_BRIDGE_V1.creation(orders.address(), adapter(mailbox).address());
    return List.of(orders, new SharedContract("token bridge", Hash32.ZERO, bridge, 5_800_000, 2));
  }

  /**
   * Lists version 2 of {@code Orders} and the bridge. {@code Orders} pins the bridge's init code
   * and deploys it, so that each knows the other's address.
   */
  static List<SharedContract> ofVersion2(Address mailbox) {
    var older = ofVersion1(mailbox);
    var bridge = TOKEN_BRIDGE.creation();
    var creation =
        ORDERS.creation(
            CallRouterContract.address(mailbox),
            adapter(mailbox).address(),
            older.getFirst().address(),
            older.getLast().address(),
            Keccak256.hash(bridge));
    var orders = new SharedContract("orders contract", Hash32.ZERO, creation, 5_200_000, 1);
    return List.of(
        orders,
        new SharedContract("token bridge", orders.address(), Hash32.ZERO, bridge, 7_500_000, 2));
  }

  static SharedContract adapter(Address mailbox) {
    var creation = ERC7786_ADAPTER.creation(CallRouterContract.address(mailbox));
    return new SharedContract("ERC-7786 adapter", Hash32.ZERO, creation, 1_200_000, 0);
  }

  public Address address() {
    return Create2Deployer.addressOf(deployer, salt, initCode);
  }

  /** Lists the addresses of this contract and of the contracts that its constructor creates. */
  public List<Address> accounts() {
    var own = address();
    return Stream.concat(
            Stream.of(own),
            IntStream.rangeClosed(1, children).mapToObj(nonce -> Abi.createAddress(own, nonce)))
        .toList();
  }

  /** Returns the calldata that makes the {@link #deployer} deploy this contract. */
  public Bytes deployment() {
    return deployer.equals(Create2Deployer.ADDRESS)
        ? Create2Deployer.input(salt, initCode)
        : ORDERS.call("deployBridge", initCode);
  }
}
