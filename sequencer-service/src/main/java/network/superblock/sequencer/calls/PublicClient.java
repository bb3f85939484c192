package network.superblock.sequencer.calls;

import java.util.Optional;
import network.superblock.clients.execution.ExecutionClient;

/**
 * The execution clients that serve users' calls and simulations. With geth these calls share no
 * connection and no circuit breaker with block building. See docs/rollups/json-rpc.md, "Limits".
 */
public final class PublicClient {

  private final ExecutionClient first;
  private final Optional<SecondClient> second;

  /**
   * Creates the set of execution clients that serve users.
   *
   * @param first the client that builds the blocks
   * @param second the operator's optional second client
   */
  public PublicClient(ExecutionClient first, Optional<SecondClient> second) {
    this.first = first;
    this.second = second;
  }

  /** Returns the primary execution client, which serves the mempool, filters and cheap reads. */
  public ExecutionClient forReads() {
    return first;
  }

  /**
   * Returns the client for calls that execute code or search logs, and for simulations. Blocks
   * until that client has the rollup's latest block, so call this for each request.
   *
   * @throws network.superblock.service.lifecycle.UnavailableException if the second client is down
   *     or far behind. There is no failover to the first client, because a user may have caused the
   *     outage
   */
  public ExecutionClient forExecution() {
    return second.map(SecondClient::atHead).orElse(first);
  }

  /** Returns whether {@link #forExecution} uses a different client than block building. */
  public boolean hasSecondClient() {
    return second.isPresent();
  }
}
