package network.superblock.xtqueue.xt;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.api.xt.LegCalls.ContractAddresses;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.RouteContract;
import network.superblock.ethereum.Address;
import org.springframework.stereotype.Component;

/** Remembers the addresses of the network's contracts, because each takes a hash of its code. */
@Component
public final class RollupContracts {

  private final Map<Address, ContractAddresses> byMailbox = new ConcurrentHashMap<>();

  /**
   * Derives the addresses of our contracts from a mailbox's, and remembers them. The mailbox must
   * be that of a registered rollup, so that strangers cannot fill the memory.
   */
  public ContractAddresses beside(Address mailbox) {
    return byMailbox.computeIfAbsent(
        mailbox,
        _ ->
            new ContractAddresses(
                mailbox,
                CallRouterContract.address(mailbox),
                CallRouterContract.adapter(mailbox),
                OrdersContract.address(mailbox),
                BridgeContract.address(mailbox),
                RouteContract.ADDRESS));
  }
}
