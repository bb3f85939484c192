package network.superblock.relayer;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.domain.relay.Purpose;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayEffect.Call;
import network.superblock.relayer.domain.relay.RelayEffect.Forward;
import network.superblock.relayer.domain.relay.RelayEffect.Load;
import network.superblock.relayer.domain.relay.RelayEffect.Poll;
import network.superblock.relayer.domain.relay.RelayEffect.Prepare;
import network.superblock.relayer.domain.relay.RelayEffect.ReadNonces;
import network.superblock.relayer.domain.relay.RelayEffect.ReadReceipts;
import network.superblock.relayer.domain.relay.RelayEffect.Submit;
import network.superblock.relayer.domain.relay.RelayEvent;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.domain.relay.RelayInput.Handled;
import network.superblock.relayer.domain.relay.RelayInput.Loaded;
import network.superblock.relayer.domain.relay.RelayInput.NoncesRead;
import network.superblock.relayer.domain.relay.RelayInput.NotPrepared;
import network.superblock.relayer.domain.relay.RelayInput.NotSubmitted;
import network.superblock.relayer.domain.relay.RelayInput.Polled;
import network.superblock.relayer.domain.relay.RelayInput.Submitted;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.keys.SigningKeys;
import network.superblock.relayer.onchain.OpenEvents;
import network.superblock.relayer.orders.OrderXts;
import network.superblock.relayer.postgres.RelayerStore;
import network.superblock.relayer.sponsored.SponsoredXts;
import network.superblock.relayer.xts.NetworkFailures;
import network.superblock.relayer.xts.QueueClient;
import network.superblock.relayer.xts.XtSource;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.jsonrpc.CallTrace;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Runs the calls of the path that all requests share. They block, and never throw. Thread-safe. */
@Component
final class RelayCalls {

  private static final Logger log = LoggerFactory.getLogger(RelayCalls.class);

  private final RelayerStore store;
  private final QueueClient queue;
  private final SigningKeys keys;
  private final RollupNodes nodes;
  private final OrderXts orders;
  private final OpenEvents openEvents;
  private final SponsoredXts sponsored;

  RelayCalls(
      RelayerStore store,
      QueueClient queue,
      SigningKeys keys,
      RollupNodes nodes,
      OrderXts orders,
      OpenEvents openEvents,
      SponsoredXts sponsored) {
    this.store = store;
    this.queue = queue;
    this.keys = keys;
    this.nodes = nodes;
    this.orders = orders;
    this.openEvents = openEvents;
    this.sponsored = sponsored;
  }

  /**
   * Runs a call, and returns its result.
   *
   * @param sources the source of each request that is being worked on. A load adds a missing one
   */
  RelayInput run(Call call, Map<Hash32, XtSource> sources) {
    try {
      return switch (call) {
        case Load(var request, var purpose) -> {
          var source = sources.get(request.id());
          source = source == null ? restore(request, purpose) : source;
          sources.put(request.id(), source);
          yield new Loaded(request.id(), source.authorization(), store.withNonceOf(request));
        }
        case Prepare it ->
            CallTrace.callFor(
                it.relay().caller(),
                () -> requireNonNull(sources.get(it.relay().id())).prepare(it));
        case Submit it -> submit(it);
        case Poll(var xts) -> queue.poll(xts);
        case ReadNonces(var chain, var accounts) ->
            new NoncesRead(chain, nodes.minedNonces(chain, accounts));
        case Forward(var relay) -> new Handled(relay.id(), sponsored.forward(relay));
        case ReadReceipts(var relay) -> new Handled(relay.id(), sponsored.readCost(relay));
      };
    } catch (RuntimeException e) {
      return failed(call, NetworkFailures.of(e));
    }
  }

  private static RelayInput failed(Call call, Failure failure) {
    return switch (call) {
      case Load(var request, _) -> new NotPrepared(request.id(), failure);
      case Prepare it -> new NotPrepared(it.relay().id(), failure);
      // Such an error does not prove that the queue has refused the xT.
      case Submit it when failure.is(Failure.Delay.ROLLUP_UNAVAILABLE) ->
          new NotSubmitted(it.relay().id(), NetworkFailures.NO_QUEUE);
      case Submit it -> new NotSubmitted(it.relay().id(), failure);
      case Poll _ -> new Polled(List.of(), List.of());
      case ReadNonces(var chain, _) -> new NoncesRead(chain, Map.of());
      case Forward(var relay) ->
          new Handled(
              relay.id(),
              failure.mayPass() ? new RelayEvent.Delayed() : new RelayEvent.NotForwarded());
      case ReadReceipts(var relay) -> new Handled(relay.id(), new RelayEvent.Delayed());
    };
  }

  private XtSource restore(Relay.Request request, Purpose purpose) {
    if (purpose == Purpose.FILL) {
      return orders.sourceOf(openEvents.orderOf(request, store.openingOf(request.id())));
    }
    var stored = store.detailsOf(request.id());
    return request.kind() == Relay.Kind.ORDER
        ? orders.restore(stored.request(), stored.spender())
        : sponsored.restore(request.chain(), stored.request());
  }

  private RelayInput submit(Submit call) {
    var relay = call.relay();
    Failpoints.reach("relayer.xt-stored");
    call.cancelFirst().forEach(this::cancel);
    var xt = call.xt().orElseGet(() -> store.signedXtOf(relay.id()));
    var report = queue.submit(relay.caller(), xt, call.waits());
    Failpoints.reach("relayer.xt-submitted");
    return new Submitted(relay.id(), report);
  }

  /** Asks the queue to cancel a relay's xT. The next poll repeats a request that has failed. */
  void cancel(Relay relay) {
    var xt = relay.xt().orElseThrow();
    try {
      keys.find(xt.sender())
          .ifPresent(key -> queue.cancel(xt.id(), store.signedXtOf(relay.id()).binding(), key));
    } catch (RuntimeException e) {
      log.debug("the xT {} was not cancelled: {}", xt.id(), e.getMessage());
    }
  }
}
