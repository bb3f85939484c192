package network.superblock.relayer.orders;

import java.util.Optional;
import java.util.Set;
import network.superblock.api.order.SignedOrder;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.RelayerLoop;
import network.superblock.relayer.domain.relay.Outcome;
import network.superblock.relayer.domain.relay.Purpose;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.Failure.Refusal;
import network.superblock.relayer.postgres.RelayerStore;
import network.superblock.relayer.xts.NetworkFailures;
import network.superblock.relayer.xts.QueueClient;
import org.springframework.stereotype.Component;

/** Takes the orders that users have signed. Thread-safe. */
@Component
public final class SignedOrders {

  private final RelayerLoop loop;
  private final OrderXts xts;
  private final Deployments deployments;
  private final RelayerStore store;
  private final QueueClient queue;

  public SignedOrders(
      RelayerLoop loop,
      OrderXts xts,
      Deployments deployments,
      RelayerStore store,
      QueueClient queue) {
    this.loop = loop;
    this.xts = xts;
    this.deployments = deployments;
    this.store = store;
    this.queue = queue;
  }

  /**
   * Submits an xT for a user's order, or returns its existing xT. Blocks. Rejects the order at once
   * if no signing key is free. Fairness among callers is left to the xT queue.
   */
  public Outcome relay(String caller, SignedOrder signed) {
    var contracts = deployments.versionOf(signed.spender());
    if (contracts.isEmpty()) {
      return new Outcome.Failed(Deployments.UNKNOWN_SPENDER);
    }
    var request =
        new Relay.Request(
            signed.id(),
            Relay.Kind.ORDER,
            signed.chainId(),
            signed.user(),
            signed.permit().nonce());
    var outcome =
        loop.request(
            new RelayInput.Received(request, caller, Purpose.ORDER, Set.of()),
            xts.sourceOf(new AuthorizedOrder.Signed(signed, contracts.get())));
    return outcome instanceof Outcome.KeptAborting ? lastAbortOf(request.id()) : outcome;
  }

  private Outcome lastAbortOf(Hash32 order) {
    // The queue may have deleted the aborted xT by now.
    return new Outcome.Failed(
        Optional.ofNullable(store.detailsOf(order).xt())
            .flatMap(queue::reasonOf)
            .<Failure>map(NetworkFailures::of)
            .orElse(
                new Failure.Refused(
                    Refusal.REFUSED_BY_NETWORK, "The order keeps aborting. Sign a new one")));
  }
}
