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
   * Combines the clients.
   *
   * @param first reaches the client that builds the blocks
   * @param second is there if the operator runs a second client
   */
  public PublicClient(ExecutionClient first, Optional<SecondClient> second) {
    this.first = first;
    this.second = second;
  }

  /** Returns the client that has the mempool and the filters. It also answers cheap reads. */
  public ExecutionClient forReads() {
    return first;
  }

  /**
   * Returns the client for calls that execute code or search logs, and for simulations. It has the
   * rollup's newest block. This method blocks, so call it again for each call.
   *
   * @throws network.superblock.service.lifecycle.UnavailableException if the second client is away
   *     or far behind. The first one never stands in, because a user may have caused that
   */
  public ExecutionClient forExecution() {
    return second.map(SecondClient::atHead).orElse(first);
  }

  /** Says whether {@link #forExecution} leaves the client that builds blocks alone. */
  public boolean hasSecondClient() {
    return second.isPresent();
  }
}
