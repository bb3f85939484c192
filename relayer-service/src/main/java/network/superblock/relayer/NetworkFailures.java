package network.superblock.relayer;

import java.util.Set;
import network.superblock.api.Problem;
import network.superblock.client.ApiException;
import network.superblock.contracts.node.NodeException;
import network.superblock.service.lifecycle.FailureClassifier;

/** Distinguishes outages of the network's API from rejections of a single request. */
final class NetworkFailures implements FailureClassifier {

  /** The HTTP statuses with which the network rejects the relayer's API key. */
  private static final Set<Integer> AUTH_FAILURES = Set.of(401, 403);

  private static final Set<String> ROLLUP_OUTAGES =
      Set.of("sequencer-unresponsive", "sequencer-declined", "planning-node-unavailable");

  /**
   * Treats every failed API call as an outage, so the order is retried. Expected rejections are
   * handled earlier.
   */
  @Override
  public boolean isOutage(Throwable failure) {
    return failure instanceof ApiException || failure instanceof NodeException;
  }

  /** Returns the error details if the request itself was at fault, and rethrows otherwise. */
  static Problem ofRequest(ApiException.Refused refusal) {
    if (refusal.isTemporary() || AUTH_FAILURES.contains(refusal.problem().status())) {
      throw refusal;
    }
    return refusal.problem();
  }

  /** Maps a rejected prepare request to the order's result, or throws like {@link #ofRequest}. */
  static RelayResult ofPreparation(ApiException.Refused refusal) {
    if (refusal.is("overloaded")) {
      return new RelayResult.Overloaded(refusal.problem().detail());
    }
    if (ROLLUP_OUTAGES.contains(refusal.problem().name())) {
      return new RelayResult.Unavailable(refusal.problem().detail());
    }
    return refusal.is("single-chain")
        ? new RelayResult.Refused(
            RelayResult.Refusal.SINGLE_CHAIN, "The order's app calls no other rollup")
        : new RelayResult.Refused(
            RelayResult.Refusal.REFUSED_BY_NETWORK, ofRequest(refusal).detail());
  }
}
