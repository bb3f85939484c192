package network.superblock.relayer.domain.relay;

import java.util.List;
import java.util.Map;
import java.util.Set;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.keys.KeyBalances;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.OrderCost;
import network.superblock.relayer.domain.terms.Setback;

/** A new request, or the result of a {@link RelayEffect}. */
public sealed interface RelayInput {

  /**
   * A request has arrived.
   *
   * @param caller the API key or IP address that sent it
   * @param replaces the held transactions with its nonce that it outbids
   */
  record Received(Relay.Request request, String caller, Purpose purpose, Set<Hash32> replaces)
      implements RelayInput {}

  /**
   * A request has been read.
   *
   * @param history the stored requests with its nonce, which may include itself
   */
  record Loaded(Hash32 id, Authorization authorization, List<Relay> history)
      implements RelayInput {}

  /** A request's xT is signed, and exists only in memory. */
  record Prepared(Hash32 id, XtRequest xt, Hash32 binding, OrderCost cost, boolean isSimulated)
      implements RelayInput {}

  /** A request could not be read, or has got no xT. */
  record NotPrepared(Hash32 id, Failure failure) implements RelayInput {}

  /** The key of a request's attempt cannot pay for its leg on a rollup. */
  record KeyUnfunded(Hash32 id, ChainId chain, KeyBalances balances) implements RelayInput {}

  /** A held transaction calls no other rollup on the current state. */
  record NeedsNoXt(Hash32 id) implements RelayInput {}

  /** The queue has a request's xT. */
  record Submitted(Hash32 id, Reported report) implements RelayInput {}

  /** The queue has refused a request's xT, or has not responded. */
  record NotSubmitted(Hash32 id, Failure failure) implements RelayInput {}

  /**
   * The queue has reported an xT's status.
   *
   * @param setback why the xT has aborted, if it has
   */
  record Reported(XtId xt, StatusName status, Setback setback) implements RelayInput {}

  /** A poll has ended. Both lists are empty if it has failed. */
  record Polled(List<Reported> known, List<XtId> unknown) implements RelayInput {}

  /** A rollup has reported the next nonces of accounts; of none if it has not responded. */
  record NoncesRead(ChainId chain, Map<Address, Long> next) implements RelayInput {}

  /** A transaction was offered to the mempool, or its receipts were read, with this result. */
  record Handled(Hash32 id, RelayEvent result) implements RelayInput {}

  record BalancesRead(KeyBalances balances) implements RelayInput {}

  record BaseFeeRead(ChainId chain, Wei baseFee) implements RelayInput {}
}
