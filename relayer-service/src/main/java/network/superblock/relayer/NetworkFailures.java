package network.superblock.relayer;

import java.util.Set;
import network.superblock.api.Problem;
import network.superblock.client.ApiException;
import network.superblock.contracts.node.NodeException;
import network.superblock.service.lifecycle.FailureClassifier;

/** Tells the network's outages from its answers about one request. */
final class NetworkFailures implements FailureClassifier {

  /** These statuses are about the relayer's API key. */
  private static final Set<Integer> NOT_LET_IN = Set.of(401, 403);

  private static final Set<String> OF_A_ROLLUP =
      Set.of("sequencer-silent", "sequencer-declined", "planning-node-unavailable");

  /**
   * Counts every failed API call as an outage. The relayer deals with the refusals that it expects,
   * and an order waits after any other.
   */
  @Override
  public boolean isOutage(Throwable failure) {
    return failure instanceof ApiException || failure instanceof NodeException;
  }

  /** Returns the problem if it is about the request itself, and throws the refusal otherwise. */
  static Problem ofRequest(ApiException.Refused refusal) {
    if (refusal.isTemporary() || NOT_LET_IN.contains(refusal.problem().status())) {
      throw refusal;
    }
    return refusal.problem();
  }

  /**
   * Returns the answer to an order that the network does not prepare, or throws as {@link
   * #ofRequest} does.
   */
  static RelayResult ofPreparation(ApiException.Refused refusal) {
    if (refusal.is("overloaded")) {
      return new RelayResult.Overloaded(refusal.problem().detail());
    }
    if (OF_A_ROLLUP.contains(refusal.problem().name())) {
      return new RelayResult.Unavailable(refusal.problem().detail());
    }
    return refusal.is("single-chain")
        ? new RelayResult.Refused(
            RelayResult.Refusal.SINGLE_CHAIN, "The order's app calls no other rollup")
        : new RelayResult.Refused(
            RelayResult.Refusal.REFUSED_BY_NETWORK, ofRequest(refusal).detail());
  }
}
