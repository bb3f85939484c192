package network.superblock.relayer.xts;

import static java.util.Objects.requireNonNullElse;

import java.util.Set;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.XtReason;
import network.superblock.client.ApiException;
import network.superblock.client.XtException;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.Failure.Delay;
import network.superblock.relayer.domain.terms.Failure.Delayed;
import network.superblock.relayer.domain.terms.Failure.Refusal;
import network.superblock.relayer.domain.terms.Failure.Refused;
import network.superblock.service.lifecycle.FailureClassifier;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/** Converts what the queue, a rollup or Postgres has thrown into the failure of one request. */
public final class NetworkFailures implements FailureClassifier {

  /** The queue is down, or refuses the relayer itself. */
  public static final Failure NO_QUEUE =
      new Delayed(Delay.NO_RESPONSE, "The queue does not respond to the relayer");

  public static final Failure NO_DATABASE =
      new Delayed(Delay.NO_RESPONSE, "The relayer's database does not respond");

  /** The HTTP statuses with which the network rejects the relayer's API key. */
  private static final Set<Integer> AUTH_FAILURES = Set.of(401, 403);

  private static final Logger log = LoggerFactory.getLogger(NetworkFailures.class);

  @Override
  public boolean isOutage(Throwable failure) {
    return failure instanceof ApiException || failure instanceof NodeException;
  }

  /** Explains an exception. One that nobody expects is logged. */
  public static Failure of(RuntimeException thrown) {
    return switch (thrown) {
      case ApiException.Refused it -> ofRefusal(it);
      case ApiException _ -> NO_QUEUE;
      case XtException.WouldFail it -> of(it.reason());
      case XtException.NotSigned it
          when it.objection() == XtException.NotSigned.Objection.FEE_TOO_HIGH ->
          new Refused(
              Refusal.TOO_MUCH_GAS,
              "The order is too expensive for the relayer: " + it.getMessage());
      case JsonRpcException it when it.isTemporary() ->
          new Delayed(Delay.ROLLUP_UNAVAILABLE, it.nodeMessage());
      case JsonRpcException it -> new Refused(Refusal.REFUSED_BY_NETWORK, it.nodeMessage());
      case NodeException _ ->
          new Delayed(Delay.ROLLUP_UNAVAILABLE, "A rollup does not respond to the relayer");
      case DataAccessException _, UnavailableException _ -> NO_DATABASE;
      case XtException.NotSigned _ -> {
        log.warn(
            "the relayer does not sign what the network has prepared: {}", thrown.getMessage());
        yield new Refused(Refusal.REFUSED_BY_NETWORK, "The network prepared a wrong xT");
      }
      default -> {
        log.error("a request has failed unexpectedly", thrown);
        yield new Delayed(Delay.NO_RESPONSE, "The relayer has failed, and its log says why");
      }
    };
  }

  private static Failure ofRefusal(ApiException.Refused refusal) {
    var detail = refusal.problem().detail();
    return switch (refusal.problem().name()) {
      case "overloaded" -> new Delayed(Delay.OVERLOADED, detail);
      case "admission-paused", "queue-full" -> closed(detail);
      case "sequencer-unresponsive", "sequencer-declined", "planning-node-unavailable" ->
          new Delayed(Delay.ROLLUP_UNAVAILABLE, detail);
      case "single-chain" ->
          new Refused(Refusal.SINGLE_CHAIN, "The order's app calls no other rollup");
      default ->
          refusal.isTemporary() || AUTH_FAILURES.contains(refusal.problem().status())
              ? NO_QUEUE
              : new Refused(Refusal.REFUSED_BY_NETWORK, detail);
    };
  }

  public static Failure closed(String cause) {
    return new Delayed(Delay.QUEUE_CLOSED, "The queue takes no xT now. " + cause);
  }

  /**
   * Describes a failure on a rollup. It names the call of a route, if the network has traced it.
   */
  public static Failure.WouldFail of(XtReason reason) {
    var call = reason.failedCall();
    var step = call == null ? null : call.routeCall();
    var detail =
        call == null || step == null
            ? reason.summary()
            : "Rollup %s refused in call %d of the route, %s: %s."
                .formatted(call.chainId(), step.number(), step.function(), call.error());
    return new Failure.WouldFail(
        detail,
        requireNonNullElse(reason.revertData(), Bytes.EMPTY),
        ApiJson.MAPPER.writeValueAsString(reason));
  }

  public static XtReason reasonOf(Failure.WouldFail failure) {
    return ApiJson.MAPPER.readValue(failure.reason(), XtReason.class);
  }
}
