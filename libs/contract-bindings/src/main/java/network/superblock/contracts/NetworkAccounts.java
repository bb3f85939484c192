package network.superblock.contracts;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/**
 * Recognizes a network's contracts by their addresses, and the accounts that they deploy by their
 * code. It covers every version of {@link AppContracts}. Thread-safe.
 */
public final class NetworkAccounts {

  /** Caches the instances by mailbox, because deriving an address hashes the bytecode. */
  private static final Map<Address, NetworkAccounts> BY_MAILBOX = new ConcurrentHashMap<>();

  private final Address router;
  private final List<AppContracts> versions;
  private final List<Bytes> wrapperStarts;
  private final List<Bytes> executorStarts;
  private final Set<Address> contracts = new HashSet<>();

  private NetworkAccounts(Address mailbox) {
    this.router = CallRouterContract.address(mailbox);
    this.versions = AppContracts.all(mailbox);
    this.wrapperStarts = versions.stream().map(it -> Clones.startOf(it.wrapperCode())).toList();
    this.executorStarts = versions.stream().map(AppContracts::executorStart).toList();
    contracts.addAll(
        List.of(
            mailbox,
            router,
            CallRouterContract.adapter(mailbox),
            CallRouterContract.proxyCode(router),
            Permit2.ADDRESS));
    for (var it : versions) {
      contracts.addAll(List.of(it.orders(), it.bridge(), it.wrapperCode(), it.accountCode()));
      it.executorCode().ifPresent(contracts::add);
    }
  }

  /** Returns the accounts of a registered rollup's mailbox. The result is cached for good. */
  public static NetworkAccounts of(Address mailbox) {
    return BY_MAILBOX.computeIfAbsent(mailbox, NetworkAccounts::new);
  }

  /** Lists every version of {@code Orders} and the bridge, oldest first. */
  public List<AppContracts> versions() {
    return versions;
  }

  /** Returns whether the address is one of the network's own contracts, in any version. */
  public boolean isNetworkContract(Address address) {
    return contracts.contains(address);
  }

  /** Returns whether code, or its first word, belongs to a wrapped token. */
  public boolean isWrapper(Bytes code) {
    return wrapperStarts.stream().anyMatch(start -> startsWith(start, code));
  }

  /**
   * Returns whether code, or its first word, belongs to the executor of a user's orders, or to an
   * escrow.
   */
  public boolean isExecutor(Bytes code) {
    return executorStarts.stream().anyMatch(start -> startsWith(start, code));
  }

  /** Computes the result of the router's {@code proxyOf}. */
  public Address proxyOf(ChainId home, Address account) {
    var creation =
        Bytes.fromHex("61006d3d81600a3d39f3")
            .concat(Clones.codeOf(CallRouterContract.proxyCode(router)))
            .concat(Abi.encode(home, account));
    return Create2Deployer.addressOf(router, Hash32.ZERO, creation);
  }

  private static boolean startsWith(Bytes start, Bytes code) {
    return code.size() >= start.size() && code.slice(0, start.size()).equals(start);
  }
}
