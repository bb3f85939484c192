package network.superblock.clients.execution;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.Footprint;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.queue.AccountStates;
import tools.jackson.databind.JsonNode;

/**
 * A rollup's execution client, which builds and executes blocks and alone decides their validity.
 * Sequencers use it to build blocks, and the block store to re-execute them. See
 * docs/spec/execution-clients.md, "Execution clients".
 *
 * <p>Only {@link #adopt} moves the head. To reorg, adopt another block.
 *
 * <p>Every method blocks until the client responds. It throws an {@link
 * network.superblock.service.lifecycle.UnavailableException} on a timeout, a {@link
 * WrongClientException} if the client is misconfigured, and a {@link
 * network.superblock.ethereum.jsonrpc.JsonRpcException} for an unexpected error.
 */
public interface ExecutionClient {

  /** Returns the head block, and checks the client's chain id and our credentials. */
  BlockHeader head();

  /** Returns the canonical block at this height; empty above the head. */
  Optional<BlockHeader> block(BlockNumber number);

  /**
   * Returns a canonical block with its transactions and EIP-7685 requests; empty above the head.
   */
  Optional<Payload> payload(BlockNumber number);

  /** Returns the base fee, L1 fees and deposit gas of the block after {@code parent}. */
  default BlockStart blockStart(BlockHeader parent, BlockAttributes attributes) {
    return new BlockStart(new Wei(parent.nextBaseFee()), 0, L1Fees.NONE);
  }

  /** Builds a block of exactly these transactions, in this order, after the deposits. */
  BuildResult build(BlockAttributes attributes, List<Bytes> transactions);

  /**
   * Builds a block that starts with the given transactions (the top), and continues with mempool
   * transactions. Skips mempool transactions that the top has made invalid.
   *
   * @param admitted filters the mempool transactions, after those already in the top are removed
   */
  BuildResult build(
      BlockAttributes attributes, List<Bytes> top, Predicate<PoolTransaction> admitted);

  /**
   * Builds a block as {@link #build(BlockAttributes, List, Predicate)} does, but returns {@link
   * BuildResult.TooSlow} if building and importing it would exceed the timeout. Execution clients
   * on which a slow build cannot delay the next block ignore the timeout.
   */
  default BuildResult buildInTime(
      BlockAttributes attributes,
      List<Bytes> top,
      Predicate<PoolTransaction> admitted,
      Duration timeout) {
    return build(attributes, top, admitted);
  }

  /**
   * Builds a block of the top, followed by the valid ones of the given transactions, in their
   * order. The timeout applies as in {@link #buildInTime(BlockAttributes, List, Predicate,
   * Duration)}.
   */
  BuildResult buildInTime(
      BlockAttributes attributes, List<Bytes> top, List<Bytes> pool, Duration timeout);

  /**
   * Returns the transactions of a block that was canonical until another one replaced it. Returns
   * none if the client has lost that block.
   */
  List<Bytes> transactionsOf(Hash32 replaced);

  /**
   * Returns the state that each non-deposit transaction of a built block reads and writes.
   *
   * @param ignored accounts to omit, besides the L1Block predeploy and the recipients of fees
   */
  List<Footprint> footprints(Payload built, Set<Address> ignored);

  PayloadStatus execute(Payload payload);

  /**
   * Returns the EIP-2718 encoded receipts of a block that the client has validated, canonical or
   * not.
   */
  List<Bytes> receipts(Payload executed);

  /**
   * Proves an account and some storage slots in the state of an executed block (EIP-1186).
   *
   * @throws network.superblock.ethereum.jsonrpc.JsonRpcException if the client has pruned that
   *     state, or serves it only for canonical blocks
   */
  AccountProof prove(Payload executed, Address account, List<Hash32> slots);

  /**
   * Traces each transaction of a block that was built on the client's head, but need not be
   * imported yet. The result may stop early, at a transaction with too much calldata to trace.
   */
  List<CallSummary> trace(Payload built);

  /**
   * Returns true if a block of these transactions executes within the time limit. Always true for
   * execution clients on which a slow build cannot delay the next block.
   */
  default boolean runsWithin(BlockAttributes attributes, List<Bytes> transactions, Duration limit) {
    return true;
  }

  /**
   * Predicts the payload attributes that op-node will choose for the next block. A standalone
   * rollup has no op-node, so it uses the attributes that the caller passes.
   */
  default BlockAttributes expectedAttributes(BlockHeader parent, BlockAttributes planned) {
    return planned;
  }

  /** Starts a simulation of a block. It changes nothing in the client. */
  BlockSimulation simulation(AnnouncedBlock block);

  /** Rolls back a speculative block on clients such as anvil, which mine a block to execute it. */
  default void endTrial() {}

  /**
   * Executes a block and makes it the head. It may be a child of the head, a sibling, or an older
   * block. Transactions of reorged blocks return to the mempool.
   */
  PayloadStatus adopt(Payload payload);

  /** Forwards a user's read-only RPC call. The response reflects only canonical blocks. */
  JsonNode read(String method, Object... parameters);

  /** Reads the head's base fee and the accounts' nonces and balances, in one batch request. */
  AccountStates accounts(List<Address> accounts);

  /**
   * Reads an account's balance at the head, and its next nonce after those in the mempool, in one
   * batch request.
   */
  AccountStates.State sender(Address account);

  /** Lists the nonces of a sender's mempool transactions, including those after a nonce gap. */
  List<Long> mempoolNonces(Address sender);

  /**
   * Puts a signed transaction into the mempool.
   *
   * @throws network.superblock.ethereum.jsonrpc.JsonRpcException with the client's reason if it
   *     refuses
   */
  void submit(Bytes transaction);
}
