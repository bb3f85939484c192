package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.ERC7786_ADAPTER;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/**
 * A contract for apps that has the same address on every rollup. It has no owner, so anybody may
 * deploy it through the {@link Create2Deployer}.
 *
 * @param name stands for the contract in messages
 * @param gas an upper bound for its deployment
 */
public record SharedContract(String name, Bytes initCode, long gas) {

  /** All deployments together use less gas than this. */
  public static final long TOTAL_GAS = of(Create2Deployer.ADDRESS).stream().mapToLong(SharedContract::gas).sum();

  /** Lists a network's shared contracts in the order of their deployment. */
  public static List<SharedContract> of(Address mailbox) {
    var router = CallRouterContract.address(mailbox);
    return List.of(
        new SharedContract("call router", CallRouterContract.creation(mailbox), 2_000_000),
        new SharedContract("ERC-7786 adapter", ERC7786_ADAPTER.creation(router), 1_200_000),
        new SharedContract("orders contract", OrdersContract.creation(mailbox), 1_800_000));
  }

  public Address address() {
    return Create2Deployer.addressOf(initCode);
  }

  /** Returns the input of the transaction to the {@link Create2Deployer}. */
  public Bytes deployment() {
    return Create2Deployer.input(initCode);
  }
}
