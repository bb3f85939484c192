package network.superblock.client;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import network.superblock.api.order.OnchainOrderReport;
import network.superblock.api.order.OnchainOrderReport.OrderStatus;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.queue.StatusName;

/** Follows one on-chain order by polling, within one time limit. Not thread-safe. */
final class OpenOrderFollower {

  private static final Duration POLL = Duration.ofMillis(250);

  private final SuperblockClient client;
  private final Retries retries;
  private String lastState = "it was not found";

  OpenOrderFollower(SuperblockClient client, Retries retries) {
    this.client = client;
    this.retries = retries;
  }

  /** Waits for a transaction's receipt, and returns the ID of the one order that it has opened. */
  Hash32 idOpenedBy(Address mailbox, ChainId chain, Hash32 transaction) {
    lastState = "transaction %s is in no block".formatted(transaction);
    var ids =
        await(() -> client.rollup(chain).receipt(transaction)).logs().stream()
            .filter(log -> AppContracts.withOrders(mailbox, log.contract()).isPresent())
            .filter(log -> log.topics().indexOf(OrdersContract.Open.TOPIC) == 0)
            .map(log -> log.topics().get(1))
            .toList();
    if (ids.size() != 1) {
      throw new IllegalArgumentException(
          "transaction %s must open one order, but has opened %s".formatted(transaction, ids));
    }
    return ids.getFirst();
  }

  /** Waits until an order is filled, and its xT has the status {@code goal} or a later one. */
  OnchainOrderReport until(Hash32 orderId, StatusName goal) {
    lastState = "the relayer has not seen it";
    var report = await(() -> Optional.of(client.relayer().order(orderId)).filter(this::hasEnded));
    if (report.status() == OrderStatus.REFUNDED) {
      throw new XtException.Refunded(report);
    }
    if (report.xtId() != null) {
      var _ = client.waitFor(report.xtId(), goal, retries.remaining());
    }
    return report;
  }

  private boolean hasEnded(OnchainOrderReport report) {
    lastState = "it is open" + (report.reason() == null ? "" : ". " + report.reason());
    return report.status() != OrderStatus.OPEN;
  }

  /** Repeats a request until it has a result. It backs off while the request fails. */
  private <T> T await(Supplier<Optional<T>> request) {
    while (true) {
      var isOutage = false;
      try {
        var result = request.get();
        if (result.isPresent()) {
          return result.get();
        }
      } catch (ApiException e) {
        isOutage = e.isTemporary();
        if (!isOutage && !(e instanceof ApiException.Refused it && it.is("not-found"))) {
          throw e;
        }
      } catch (NodeException.Unreachable _) {
        isOutage = true;
      }
      if (!(isOutage ? retries.pause(POLL) : retries.sleep(POLL))) {
        throw new XtException.TimedOut(null, retries.elapsed(), lastState);
      }
    }
  }
}
