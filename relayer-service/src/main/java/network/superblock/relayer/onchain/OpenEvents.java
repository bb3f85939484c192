package network.superblock.relayer.onchain;

import java.util.List;
import java.util.Optional;
import network.superblock.api.order.SignedOrder;
import network.superblock.contracts.AbiMismatchException;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.OrdersContract.Open;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.relayer.RelayerProperties;
import network.superblock.relayer.domain.escrow.EscrowedOrder;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.jsonrpc.OrderReads;
import network.superblock.relayer.orders.AuthorizedOrder;
import network.superblock.relayer.orders.OrderSummary;
import network.superblock.relayer.postgres.OnchainOrderRepository;
import org.springframework.stereotype.Component;

/** Reads the orders in {@code Open} events. */
@Component
public final class OpenEvents {

  private final RelayerProperties settings;

  public OpenEvents(RelayerProperties settings) {
    this.settings = settings;
  }

  EscrowedOrder.Deposit depositOf(ChainId chain, OrderReads.OrderLog found) {
    var log = found.log();
    var summary = OrderSummary.ofEvent(log.data());
    return new EscrowedOrder.Deposit(
        log.topics().get(1),
        chain,
        log.contract(),
        new Address(log.topics().get(2).bytes().slice(12, AbiWord.SIZE)),
        summary.deadline(),
        summary.amounts().token(),
        summary.amounts().refundFee(),
        summary.relayer().equals(settings.feeRecipient()),
        found.height());
  }

  /** Returns why the relayer can never fill the order in an event. */
  Optional<String> defectOf(ContractLog log) {
    try {
      return Open.of(log).order().order().data().size() > SignedOrder.MAX_BYTES
          ? Optional.of("The order's data may have " + SignedOrder.MAX_BYTES + " bytes")
          : Optional.empty();
    } catch (AbiMismatchException _) {
      return Optional.of("The order's receiveChainId is no chain ID");
    }
  }

  /** Decodes a stored order. Throws a {@link JsonRpcException} if it is no longer to be filled. */
  public AuthorizedOrder orderOf(
      Relay.Request fill, Optional<OnchainOrderRepository.Opening> stored) {
    var opening =
        stored.orElseThrow(() -> JsonRpcException.limitExceeded("The order has just closed"));
    var topics = List.of(Open.TOPIC, fill.id(), AbiWord.of(fill.account()));
    var open = Open.of(new ContractLog(opening.contract(), topics, opening.event()));
    var version = AppContracts.withOrders(settings.mailbox(), opening.contract()).orElseThrow();
    return new AuthorizedOrder.Opened(fill.chain(), fill.account(), open.order(), version);
  }
}
