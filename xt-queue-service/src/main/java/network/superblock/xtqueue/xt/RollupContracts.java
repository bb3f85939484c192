package network.superblock.xtqueue.xt;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.api.xt.LegCalls.ContractAddresses;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import org.springframework.stereotype.Component;

/** Caches the addresses of the network's contracts, since deriving one hashes its bytecode. */
@Component
public final class RollupContracts {

  private final Map<Address, ContractAddresses> byMailbox = new ConcurrentHashMap<>();

  /**
   * Derives the addresses of the network's contracts from a mailbox address, and caches them. The
   * mailbox must belong to a registered rollup, so that attackers cannot grow the cache.
   */
  public ContractAddresses forMailbox(Address mailbox) {
    return byMailbox.computeIfAbsent(
        mailbox,
        _ ->
            new ContractAddresses(
                mailbox,
                CallRouterContract.address(mailbox),
                CallRouterContract.adapter(mailbox),
                OrdersContract.address(mailbox),
                BridgeContract.address(mailbox)));
  }
}
