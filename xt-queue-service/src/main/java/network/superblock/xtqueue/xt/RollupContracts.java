package network.superblock.xtqueue.xt;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.api.xt.LegCalls.ContractAddresses;
import network.superblock.api.xt.LegCalls.ContractVersion;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.RoutedCall;
import network.superblock.ethereum.Address;
import network.superblock.protocol.mailbox.MailboxMessage;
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
                AppContracts.newest(mailbox).orders(),
                AppContracts.newest(mailbox).bridge(),
                AppContracts.all(mailbox).stream()
                    .map(it -> new ContractVersion(it.version(), it.orders(), it.bridge()))
                    .toList()));
  }

  /**
   * Returns {@link #forMailbox} with the newest version of {@code Orders} and the bridge that an xT
   * calls, if it calls any.
   */
  public ContractAddresses forXt(Address mailbox, Collection<Address> called) {
    var all = forMailbox(mailbox);
    return all.versions().reversed().stream()
        .filter(it -> called.contains(it.orders()) || called.contains(it.bridge()))
        .findFirst()
        .map(it ->
            new ContractAddresses(
                mailbox, all.router(), all.adapter(), it.orders(), it.bridge(), all.versions()))
        .orElse(all);
  }

  /**
   * Decodes the cross-rollup calls in a message, also those that any version of the bridge carries.
   */
  public static List<RoutedCall> callsIn(MailboxMessage message, ContractAddresses contracts) {
    return RoutedCall.of(message, contracts.router(), bridgesOf(contracts), contracts.adapter());
  }

  /** Returns whether a message has any version of the bridge take tokens from their home rollup. */
  public static boolean isDeposit(MailboxMessage message, ContractAddresses contracts) {
    return RoutedCall.isDeposit(message, contracts.router(), bridgesOf(contracts));
  }

  private static List<Address> bridgesOf(ContractAddresses contracts) {
    return contracts.versions().stream().map(ContractVersion::bridge).toList();
  }
}
