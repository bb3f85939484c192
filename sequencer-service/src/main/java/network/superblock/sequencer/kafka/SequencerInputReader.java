package network.superblock.sequencer.kafka;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import network.superblock.clients.execution.engine.ExecutionPayloadV3;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.trie.OrderedRoot;
import network.superblock.messages.Topic;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.binding.BindingSource;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.vote.CommitProof;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.sequencer.BlockPreconfirmer;
import network.superblock.sequencer.domain.api.OwnTopic;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.service.inbox.Inbox;
import network.superblock.service.inbox.InboxStoppedException;
import network.superblock.service.kafka.ReadFrom;
import network.superblock.service.kafka.SharedSlotLogPosition;
import network.superblock.service.kafka.SlotReceiver;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicReader;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.Outage;
import network.superblock.service.lifecycle.Threads;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes the sequencer's Kafka topics on its own thread: first replays the records since the last
 * slot started, then follows new ones.
 */
public final class SequencerInputReader implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(SequencerInputReader.class);
  private static final Set<Topic> OTHERS =
      EnumSet.of(Topic.VOTE, Topic.BLOCK, Topic.BLOCK_VERDICT, Topic.PRECONF_COMMITMENT);

  /** The clocks of brokers and writers may differ by this much. */
  private static final Duration MARGIN = Duration.ofMinutes(1);

  /**
   * How many of a topic's latest records to replay at startup if no offset is stored. This covers
   * several busy slots.
   */
  private static final long RECENT_RECORDS = 100_000;

  private final TopicClients clients;
  private final ChainId chain;
  private final BindingSource bindings;
  private final RegisteredSignatures signatures;
  private final Inbox<SequencerInput> inbox;
  private final BlockPreconfirmer preconfirmer;
  private final Thread thread;
  private volatile Instant historyStart;
  private volatile Instant acceptedUpTo = Instant.EPOCH;

  public SequencerInputReader(
      TopicClients clients,
      SequencerRules rules,
      RegisteredSignatures signatures,
      Inbox<SequencerInput> inbox,
      BlockPreconfirmer preconfirmer,
      InstantSource clock) {
    this.clients = clients;
    this.chain = rules.chain();
    this.bindings = rules.bindings();
    this.signatures = signatures;
    this.inbox = inbox;
    this.preconfirmer = preconfirmer;
    this.historyStart = clock.instant();
    this.thread = Thread.ofPlatform().daemon().name("rollup-topics").start(this::run);
  }

  @Override
  public void close() {
    Threads.stop(thread);
  }

  private void run() {
    try {
      BackOff.DEFAULT.retry(
          "reading the topics",
          e -> Outage.is(e) || e instanceof KafkaException || e instanceof ExecutionException,
          () -> {
            read();
            return true;
          });
    } catch (InterruptedException | InboxStoppedException _) {
      // The Kafka reader was closed, so its thread ends.
    }
  }

  private void read() throws InterruptedException, ExecutionException {
    preconfirmer.catchingUp();
    var position = clients.sharedSlotPosition("slots");
    try (var slots = slots(position)) {
      slots.caughtUp().toCompletableFuture().get();
      var since = ReadFrom.since(historyStart.minus(MARGIN));
      var oldest = acceptedUpTo.minus(MARGIN);
      try (var others = clients.readOf(chain, "messages", OTHERS, since, r -> receive(r, oldest))) {
        others.caughtUp().toCompletableFuture().get();
        preconfirmer.caughtUp();
        inbox.put(new SequencerInput.HistoryRead());
        Thread.currentThread().join();
      }
    }
  }

  private TopicReader slots(SharedSlotLogPosition position) {
    var from = position.read().orElseGet(() -> clients.beforeLastSlotRecords(RECENT_RECORDS));
    try {
      return clients.readSlots("slots", from, new Slots(position, from));
    } catch (IllegalArgumentException e) {
      log.warn("reading the slot topic's last records: {}", e.getMessage());
      var recent = clients.beforeLastSlotRecords(RECENT_RECORDS);
      return clients.readSlots("slots", recent, new Slots(position, recent));
    }
  }

  private final class Slots implements SlotReceiver {

    private final SharedSlotLogPosition shared;
    private SlotLogPosition position;
    private boolean isCaughtUp;

    Slots(SharedSlotLogPosition shared, SlotLogPosition from) {
      this.shared = shared;
      this.position = from;
    }

    @Override
    public void receive(List<SlotEntry> entries) throws InterruptedException {
      // Load the voting sequencers' keys from L1 before handling any record, because a failed load
      // makes Kafka redeliver the whole batch.
      entries.forEach(SequencerInputReader.this::refreshVoterKeys);
      for (var entry : entries) {
        if (entry.record() instanceof SlotRecord.Opens opens) {
          acceptedUpTo = opens.opening().acceptedUpTo(chain).orElse(Instant.EPOCH);
          historyStart = opens.opening().acceptedUpTo(chain).orElse(entry.timestamp());
          if (position.leader().isPresent()) {
            shared.store(position, entry.after().next());
          }
        }
        // Precompute the xTs' bindings off the block-building thread. Skip old bundles that are
        // replayed at startup, because they are never executed.
        if (isCaughtUp
            && entry.record() instanceof SlotRecord.StartSc start
            && start.bundle().concerns(chain)) {
          for (var xt : start.bundle().xts()) {
            var _ = bindings.of(xt, chain);
          }
        }
        inbox.put(new SequencerInput.SlotRecordRead(entry.record()));
        position = entry.after();
      }
    }

    @Override
    public void caughtUp() {
      isCaughtUp = true;
    }
  }

  private void refreshVoterKeys(SlotEntry entry) {
    var l1Block = entry.after().l1Block();
    if (entry.record() instanceof SlotRecord.Decided(var instance, var xts, Decision.Commit commit)
        && commit.votes().containsKey(chain)) {
      signatures.refreshVoterKeys(instance, xts, CommitProof.of(commit), l1Block);
    }
    if (entry.record() instanceof SlotRecord.PreCommit(var instance, var xts, var commit, _)
        && commit.votes().containsKey(chain)) {
      signatures.refreshVoterKeys(instance, xts, CommitProof.of(commit), l1Block);
    }
    if (entry.record() instanceof SlotRecord.Opens opens) {
      var ledger = opens.opening().ledger();
      ledger
          .commits()
          .forEach((instance, proof) -> {
            var bundle = ledger.unsettled().get(instance);
            if (bundle != null && bundle.broken().isEmpty() && proof.votes().containsKey(chain)) {
              signatures.refreshVoterKeys(instance, bundle.ids(), proof, l1Block);
            }
          });
    }
  }

  /**
   * Returns whether an encoded block matches the hashes that its Kafka message claims. The
   * execution client would import the block without that check.
   */
  static boolean isIntact(L2Block claimed) {
    try {
      var block = EthereumBlock.decode(claimed.block());
      var header = block.header();
      var evidence = claimed.evidence();
      if (header.ref().equals(claimed.ref())
          && header.parentHash().equals(claimed.parentHash())
          && header.transactionsRoot().equals(block.transactionsRoot())
          && claimed.requests().stream().allMatch(request -> request.size() > 1)
          && header.requestsHash().equals(ExecutionPayloadV3.requestsHash(claimed.requests()))
          && (evidence.receipts().isEmpty()
              || OrderedRoot.ofFirst(
                      evidence.receipts(), block.transactions().size(), evidence.laterReceipts())
                  .equals(Optional.of(header.receiptsRoot())))) {
        return true;
      }
    } catch (MalformedRlpException | IllegalArgumentException _) {
      // A block that cannot be decoded is rejected like one with the wrong hash.
    }
    log.warn("the block store returned bytes that do not match block {}", claimed.ref());
    return false;
  }

  private void receive(List<ReceivedRecord> records, Instant oldest) throws InterruptedException {
    for (var received : records) {
      // Ignore verdicts on old blocks: a repeated one must not cause a second preconfirmation.
      var isOld =
          received.message() instanceof BlockVerdict.Accepted block
              && block.head().timestamp().isBefore(oldest);
      if (!isOld) {
        preconfirmer.read(received.message());
      }
      var input = inputOf(received);
      if (input.isPresent()) {
        inbox.put(input.get());
      }
    }
  }

  private Optional<SequencerInput> inputOf(ReceivedRecord received) {
    return switch (received.message()) {
      case Vote vote when vote.from().equals(chain) -> own(received);
      case VoteWithdrawn withdrawn when withdrawn.from().equals(chain) -> own(received);
      case CandidateBlock candidate when candidate.block().chain().equals(chain) -> own(received);
      case L2Block block when block.chain().equals(chain) ->
          received.topic() == Topic.BLOCK
              ? own(received)
              : Optional.of(block)
                  .filter(SequencerInputReader::isIntact)
                  .map(SequencerInput.BlockFetched::new);
      case SequencerClaim claim when claim.chain().equals(chain) ->
          Optional.of(
              new SequencerInput.ClaimRead(
                  received.topic() == Topic.VOTE ? OwnTopic.VOTES : OwnTopic.BLOCKS, claim));
      case BlockVerdict verdict when verdict.chain().equals(chain) ->
          Optional.of(new SequencerInput.VerdictRead(verdict));
      default -> Optional.empty();
    };
  }

  private static Optional<SequencerInput> own(ReceivedRecord received) {
    return Optional.of(new SequencerInput.OwnRecordRead(received.term(), received.message()));
  }
}
