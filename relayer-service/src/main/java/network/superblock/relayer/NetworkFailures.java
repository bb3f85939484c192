package network.superblock.relayer;

import java.util.Set;
import network.superblock.api.Problem;
import network.superblock.client.ApiException;
import network.superblock.service.lifecycle.FailureClassifier;

/** Tells the network's outages from its answers about one request. */
final class NetworkFailures implements FailureClassifier {

  /** These statuses are about the relayer's API key. */
  private static final Set<Integer> NOT_LET_IN = Set.of(401, 403);

  /**
   * Counts every failed API call as an outage. The relayer deals with the refusals that it expects,
   * and an order waits after any other.
   */
  @Override
  public boolean isOutage(Throwable failure) {
    return failure instanceof ApiException;
  }

  /** Returns the problem if it is about the request itself, and throws the refusal otherwise. */
  static Problem ofRequest(ApiException.Refused refusal) {
    if (refusal.isTemporary() || NOT_LET_IN.contains(refusal.problem().status())) {
      throw refusal;
    }
    return refusal.problem();
  }
}
