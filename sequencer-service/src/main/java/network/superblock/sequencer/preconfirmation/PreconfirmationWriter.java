package network.superblock.sequencer.preconfirmation;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.Signer;
import network.superblock.libp2p.wire.LruMap;
import network.superblock.messages.Topic;
import network.superblock.preconfirmation.signature.CommitmentSignatures;
import network.superblock.preconfirmation.ssz.PreconfCommitment;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.PreconfirmationRecord;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.sequencer.BlockPreconfirmer;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.lifecycle.Failures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs a preconfirmation for each accepted block and writes it to Kafka. Reloads earlier ones from
 * Kafka after a restart. Confined to the Kafka consumer's thread.
 */
final class PreconfirmationWriter implements BlockPreconfirmer {

  private static final Logger log = LoggerFactory.getLogger(PreconfirmationWriter.class);
  private static final int REMEMBERED = 256;
  private static final int SENT_AGAIN = 64;

  private final ChainId chain;
  private final SlotSchedule schedule;
  private final CommitmentSignatures signatures;
  private final Address slasher;
  private final Signer signer;
  private final TopicWriter writer;
  private final Map<Hash32, L2Block> blocks = new LruMap<>(REMEMBERED);
  private final Map<Hash32, Slot> listSlots = new LruMap<>(REMEMBERED);

  /** Verdicts on accepted blocks not yet preconfirmed. A verdict may arrive before its block. */
  private final Map<Hash32, BlockVerdict> accepted = new LruMap<>(REMEMBERED);

  /** Preconfirmation hashes by block number. Each is the parent of the next preconfirmation. */
  private final Map<UInt256, Hash32> made = new LruMap<>(REMEMBERED);

  /** The highest block number that the block store has accepted, even if a reorg followed. */
  private long highest;

  /** Completes when all preconfirmations so far are written. */
  private CompletionStage<?> sent = CompletableFuture.completedStage(null);

  private volatile boolean isCaughtUp;

  /**
   * The Kafka writes of recent preconfirmations. They are repeated if one may have been lost,
   * because gateways need every preconfirmation's parent.
   */
  private final Deque<Runnable> lastWrites = new ArrayDeque<>();

  private final AtomicBoolean mayHaveLost = new AtomicBoolean();

  PreconfirmationWriter(
      ChainId chain,
      SlotSchedule schedule,
      CommitmentSignatures signatures,
      Address slasher,
      Signer signer,
      TopicWriter writer) {
    this.chain = chain;
    this.schedule = schedule;
    this.signatures = signatures;
    this.slasher = slasher;
    this.signer = signer;
    this.writer = writer;
  }

  @Override
  public void read(ProtocolMessage message) {
    switch (message) {
      case L2Block block when block.chain().equals(chain) -> blocks.put(block.hash(), block);
      case CandidateBlock(_, _, var block) when block.chain().equals(chain) ->
          blocks.put(block.hash(), block);
      case BlockVerdict.Accepted verdict -> accepted.put(verdict.hash(), verdict);
      // The block store lacks a block's parent (Q10), so Kafka consumers have missed some of our
      // records. They may have missed preconfirmations too.
      case BlockVerdict.Rejected verdict
          when verdict.chain().equals(chain) && verdict.hasReason(BlockFault.WRONG_PARENT) ->
          mayHaveLost.set(true);
      case PreconfirmationRecord.Commitment commitment when commitment.chain().equals(chain) ->
          note(commitment);
      default -> {}
    }
    // Sign nothing until caught up with Kafka, or a block might be preconfirmed twice.
    if (isCaughtUp) {
      accepted.keySet().removeIf(this::preconfirm);
    }
  }

  @Override
  public void catchingUp() {
    isCaughtUp = false;
  }

  @Override
  public void caughtUp() {
    isCaughtUp = true;
  }

  private boolean preconfirm(Hash32 hash) {
    var block = blocks.remove(hash);
    if (block != null) {
      preconfirm(block);
    }
    return block != null;
  }

  private void note(PreconfirmationRecord.Commitment commitment) {
    try {
      var earlier =
          SignedCommitment.decode(ByteString.copyFrom(commitment.signed().toArray()))
              .preconfirmation();
      made.putIfAbsent(earlier.blockNumber(), earlier.hash());
    } catch (IllegalArgumentException _) {
      // Ignore a Kafka record that does not decode as a preconfirmation.
    }
  }

  private void preconfirm(L2Block block) {
    // Never preconfirm a height twice, which is slashable. After a deep reorg, also skip heights
    // too old for the cache to tell whether they were preconfirmed.
    var height = block.number().value();
    highest = Math.max(highest, height);
    if (made.containsKey(UInt256.of(height)) || height < highest - REMEMBERED / 2) {
      return;
    }
    var preconfirmed = BlockToPreconfirm.of(block);
    if (preconfirmed.txList().txList().size() > RawTxList.MAX_TXLIST) {
      log.warn("block {} is not preconfirmed: its list is too large", block.number());
      return;
    }
    var parent = made.getOrDefault(UInt256.of(block.number().value() - 1), block.parentHash());
    // A submission window contains its end, whereas one of our slots contains its start.
    var windowEnd =
        schedule.endOf(schedule.slotAt(preconfirmed.header().timestamp().minusNanos(1)));
    var commitment =
        new PreconfCommitment(preconfirmed.preconfirmation(parent, windowEnd), slasher);
    var signed = signatures.sign(commitment, signer);
    made.put(signed.preconfirmation().blockNumber(), signed.preconfirmation().hash());
    if (mayHaveLost.getAndSet(false)) {
      lastWrites.forEach(Runnable::run);
    }
    var number = block.number();
    var list = preconfirmed.txList();
    // Write identical transaction lists, as in empty blocks, to Kafka only once per slot.
    var isRepeated = block.slot().equals(listSlots.put(list.hash(), block.slot()));
    send(number, Optional.of(list).filter(_ -> !isRepeated), signed);
    lastWrites.add(() -> send(number, Optional.of(list), signed));
    if (lastWrites.size() > SENT_AGAIN) {
      lastWrites.removeFirst();
    }
  }

  /**
   * Writes preconfirmations to Kafka in block order. A block's transaction list precedes its signed
   * commitment, because readers of the commitment need the list.
   */
  private void send(BlockNumber number, Optional<RawTxList> list, SignedCommitment signed) {
    var commitment =
        new PreconfirmationRecord.Commitment(chain, Bytes.of(signed.encode().toByteArray()));
    // Do not chain writes on the Kafka producer's callback thread, which would deadlock.
    Executor thread = task -> Thread.ofVirtual().start(task);
    if (list.isPresent()) {
      var txList =
          new PreconfirmationRecord.TxList(
              chain, list.get().hash(), Bytes.of(list.get().txList().toByteArray()));
      sent =
          sent.thenComposeAsync(
              _ -> writer.append(OutgoingMessage.of(Topic.PRECONF_TXLIST, txList)), thread);
    }
    sent =
        sent.thenComposeAsync(
                _ -> writer.append(OutgoingMessage.of(Topic.PRECONF_COMMITMENT, commitment)),
                thread)
            .handle((_, failure) -> {
              if (failure != null && !mayHaveLost.getAndSet(true)) {
                log.warn(
                    "will send the preconfirmation of block {} again: {}",
                    number,
                    Failures.describe(failure));
              }
              return null;
            });
  }
}
