package network.superblock.sequencer.domain.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.Footprint;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.SimulationResult;

/** The execution client's response to a command. */
public sealed interface CommandResponse {

  /**
   * The execution client built and executed the block, with exactly the requested xTs.
   *
   * @param results the results of the xTs being voted on, in order. Results of the already
   *     committed xTs before them may be omitted, because those have succeeded
   * @param logs a hash of the event logs for each result, or an empty list
   */
  record Built(BuiltBlock block, List<SimulationResult> results, List<LogsDigest> logs)
      implements CommandResponse {
    public Built {
      results = List.copyOf(results);
      logs = List.copyOf(logs);
    }

    public Built(BuiltBlock block, List<SimulationResult> results) {
      this(block, results, List.of());
    }

    /** Returns why a mailbox {@code begin} call in this block failed, if any did. */
    public Optional<VoteRefusal> mailboxFailure() {
      return results.stream()
          .flatMap(it ->
              it instanceof SimulationResult.Failed(var why) ? Stream.of(why) : Stream.empty())
          .filter(why -> why.cause() == VoteRefusal.Cause.MAILBOX_FAILED)
          .findFirst();
    }
  }

  /**
   * The execution client rejects a transaction of this bundle for its nonce, fee, balance or gas.
   *
   * @param blamed the xTs that may contain the transaction; empty if the client does not identify
   *     it
   */
  record TopRefused(InstanceId instance, VoteRefusal refusal, List<XtId> blamed)
      implements CommandResponse {}

  /**
   * Executing the bundle or the mempool transactions would make the block late. Any user can cause
   * that, so it raises no alert.
   */
  record TooSlow() implements CommandResponse {}

  record HeadIs(BlockRef head, Instant timestamp) implements CommandResponse {}

  /**
   * The execution client cannot import the block, because it lacks the parent or the parent's
   * state. Carries the client's current head.
   */
  record ParentMissing(BlockRef head, Instant timestamp) implements CommandResponse {}

  /**
   * The requested block of the canonical chain.
   *
   * @param xts the xTs in the block, which its receipts and proofs cover
   */
  record BlockRead(BuiltBlock block, List<XtId> xts) implements CommandResponse {
    public BlockRead {
      xts = List.copyOf(xts);
    }

    public BlockRead(BuiltBlock block) {
      this(block, List.of());
    }
  }

  /**
   * Re-execution stopped at this xT: the execution client rejected it, it failed, or its messages
   * differ from those of its original execution.
   */
  record Unrepeatable(XtId xt, String detail) implements CommandResponse {}

  /** The state accesses of the block's transactions after its deposits, in order. */
  record Traced(List<Footprint> transactions) implements CommandResponse {
    public Traced {
      transactions = List.copyOf(transactions);
    }
  }

  /** The canonical chain has no block with the requested number. */
  record NoBlock() implements CommandResponse {}

  /** The execution client is down, syncing or slow, or the coordinator cannot pay for gas. */
  record Failed(String detail) implements CommandResponse {}
}
