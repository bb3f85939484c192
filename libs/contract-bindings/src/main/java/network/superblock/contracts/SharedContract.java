package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.ERC7786_ADAPTER;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/**
 * A contract for apps that has the same address on every rollup. It has no owner, so anybody may
 * deploy it through the {@link Create2Deployer}.
 *
 * @param name the contract's display name
 * @param gas an upper bound for its deployment
 * @param children how many contracts its constructor creates
 */
public record SharedContract(String name, Hash32 salt, Bytes initCode, long gas, int children) {

  /** An upper bound for the gas to deploy all standard app contracts on one rollup. */
  public static final long TOTAL_GAS =
      of(Create2Deployer.ADDRESS).stream().mapToLong(SharedContract::gas).sum();

  /** Lists the app contracts that have the same address on every rollup, in deployment order. */
  public static List<SharedContract> of(Address mailbox) {
    return List.of(
        new SharedContract(
            "call router", Hash32.ZERO, CallRouterContract.creation(mailbox), 3_500_000, 1),
        adapter(mailbox),
        new SharedContract(
            "orders contract", Hash32.ZERO, OrdersContract.creation(mailbox), 2_500_000, 0),
        new SharedContract(
            "token bridge", Hash32.ZERO, BridgeContract.creation(mailbox), 5_800_000, 2),
        new SharedContract("Permit2 contract", Permit2.SALT, Permit2.creation(), 2_300_000, 0));
  }

  static SharedContract adapter(Address mailbox) {
    var creation = ERC7786_ADAPTER.creation(CallRouterContract.address(mailbox));
    return new SharedContract("ERC-7786 adapter", Hash32.ZERO, creation, 1_200_000, 0);
  }

  public Address address() {
    return Create2Deployer.addressOf(salt, initCode);
  }

  /** Lists the addresses of this contract and of the contracts that its constructor creates. */
  public List<Address> accounts() {
    var own = address();
    return Stream.concat(
            Stream.of(own),
            IntStream.rangeClosed(1, children).mapToObj(nonce -> Abi.createAddress(own, nonce)))
        .toList();
  }

  /** Returns the calldata that makes the {@link Create2Deployer} deploy this contract. */
  public Bytes deployment() {
    return Create2Deployer.input(salt, initCode);
  }
}
