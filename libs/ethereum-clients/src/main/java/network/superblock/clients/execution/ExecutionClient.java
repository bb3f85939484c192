package network.superblock.clients.execution;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.queue.AccountStates;
import tools.jackson.databind.JsonNode;

/**
 * A rollup's execution client: it builds and executes blocks, and it alone judges what is valid. A
 * sequencer builds with one; a verifying client executes what others have built. See
 * docs/spec/execution-clients.md, "Execution clients".
 *
 * <p>Nothing but {@link #adopt} moves the head. No block is taken back: going back is adopting
 * another one.
 *
 * <p>Every method blocks until the client has answered. It throws an {@link
 * network.superblock.service.lifecycle.UnavailableException} when no answer comes in time, a {@link
 * WrongClientException} when a person must change a setting first, and a {@link
 * network.superblock.ethereum.jsonrpc.JsonRpcException} for an error that no client should give.
 */
public interface ExecutionClient {

  /** Returns the newest adopted block, and checks the client's chain and our credentials. */
  BlockHeader head();

  /** Returns the adopted block of this height; empty above the head. */
  Optional<BlockHeader> block(BlockNumber number);

  /**
   * Returns the adopted block of this height with its transactions and requests; empty above the
   * head.
   */
  Optional<Payload> payload(BlockNumber number);

  /** Returns the prices of the block after {@code parent}, and the gas of its deposits. */
  default BlockStart blockStart(BlockHeader parent, BlockAttributes attributes) {
    return new BlockStart(new Wei(parent.nextBaseFee()), 0, L1Fees.NONE);
  }

  /** Builds a block of exactly these transactions, in this order, behind the deposits. */
  BuildResult build(BlockAttributes attributes, List<Bytes> transactions);

  /**
   * Builds a block of {@code top}, followed by the mempool transactions that {@code admitted}
   * accepts. A transaction of the mempool that is not valid behind the top is left out.
   *
   * @param admitted is not asked about transactions of the top: they are never in the block twice
   */
  BuildResult build(
      BlockAttributes attributes, List<Bytes> top, Predicate<PoolTransaction> admitted);

  PayloadStatus execute(Payload payload);

  /**
   * Returns the receipts of a block that this client has found valid, adopted or not, as the
   * header's root has them (EIP-2718).
   */
  List<Bytes> receipts(Payload executed);

  /**
   * Proves an account and some storage slots in the state of an executed block (EIP-1186).
   *
   * @throws network.superblock.ethereum.jsonrpc.JsonRpcException if the client has forgotten that
   *     state, or shows it only once the block is adopted
   */
  AccountProof prove(Payload executed, Address account, List<Hash32> slots);

  /**
   * Sums up each transaction of a block that this client has built on its head. Geth stores nothing
   * for it, so the block need not be executed first. The list may end before a transaction whose
   * calls pass too many bytes to be traced.
   */
  List<CallSummary> trace(Payload built);

  /**
   * Says whether these transactions, behind the deposits, run within {@code limit}. Only a client
   * whose build holds up the next block finds out, and it does so without building them.
   */
  default boolean runsWithin(BlockAttributes attributes, List<Bytes> transactions, Duration limit) {
    return true;
  }

  /** Returns the attributes to expect for a block that our own clock would give {@code planned}. */
  default BlockAttributes expectedAttributes(BlockHeader parent, BlockAttributes planned) {
    return planned;
  }

  /** Starts a simulation of a block. It changes nothing in the client. */
  BlockSimulation simulation(AnnouncedBlock block);

  /** Reverts the last built or executed block, if the client keeps such blocks on its chain. */
  default void endTrial() {}

  /**
   * Executes a block and makes it the head. It may be a child of the head, a sibling, or an older
   * block. Transactions of the blocks that it replaces are in the mempool again.
   */
  PayloadStatus adopt(Payload payload);

  /** Calls a read-only method for a user. The answer reflects only adopted blocks. */
  JsonNode read(String method, Object... parameters);

  /** Reads the nonces and balances of accounts at the head, and its base fee, in one exchange. */
  AccountStates accounts(List<Address> accounts);

  /** Lists the nonces of a sender's transactions in the mempool, also those behind a gap. */
  List<Long> mempoolNonces(Address sender);

  /**
   * Puts a signed transaction into the mempool.
   *
   * @throws network.superblock.ethereum.jsonrpc.JsonRpcException with the client's reason if it
   *     refuses
   */
  void submit(Bytes transaction);
}
