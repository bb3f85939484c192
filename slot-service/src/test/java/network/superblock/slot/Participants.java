package network.superblock.slot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.slot.TestNetwork.A;
import static network.superblock.slot.TestNetwork.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.CandidateRef;
import network.superblock.protocol.message.ChainHead;
import network.superblock.protocol.message.Decision;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SlotOpening;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteRefusal;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicReader;
import network.superblock.service.kafka.TopicWriter;

/**
 * Rollups, queue and block store that do their part at once, as the slot topic tells them: there is
 * an xT in each slot, everyone votes for it, and after each record of the topic every rollup has a
 * new block that was accepted.
 */
final class Participants implements AutoCloseable {

  static final Duration LONG = Duration.ofSeconds(60);

  final List<Throwable> failures = new CopyOnWriteArrayList<>();
  final List<SlotEntry> log = new CopyOnWriteArrayList<>();

  /** Whether there is an xT in the slots that start from now on. */
  volatile boolean haveXts = true;

  /** Whether the first rollup takes its vote for an xT back and votes against it then. */
  volatile boolean changeTheirMind;

  private static final VoteRefusal REVERTED =
      new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "reverted");

  private final List<Rollup> rollups;
  private final TopicWriter queue;
  private final TopicWriter store;
  private final TopicWriter superblocks;
  private final TopicReader reader;

  Participants(TestNetwork network) {
    this.rollups = Stream.of(A, B).map(chain -> new Rollup(chain, network)).toList();
    this.queue = network.topicsOf(TestNetwork.QUEUE).writer("offers");
    this.store = network.topicsOf(TestNetwork.STORE).writer("verdicts");
    this.superblocks = network.topicsOf(TestNetwork.SUPERBLOCKS).writer("superblocks");
    this.reader =
        network
            .topicsOf(TestNetwork.QUEUE)
            .readSlots("participants", SlotLogPosition.BEGINNING, this::receive);
  }

  private void receive(List<SlotEntry> entries) {
    for (var entry : entries) {
      log.add(entry);
      switch (entry.record()) {
        case SlotRecord.Opens opens when haveXts ->
            write(queue, Topic.XT, offer(opens.slot(), xt(opens.slot().value())));
        case SlotRecord.StartSc start -> rollups.forEach(rollup -> rollup.vote(start));
        case SlotRecord.Decided(var instance, _, Decision.Commit _) ->
            rollups.forEach(rollup -> rollup.draft.add(instance));
        default -> {}
      }
      rollups.forEach(rollup -> rollup.makeBlock(entry.timestamp()));
    }
  }

  /** A rollup, and what the block store says of its blocks. Confined to the reader's thread. */
  private final class Rollup {

    private final ChainId chain;
    private final TopicWriter votes;
    private final List<InstanceId> draft = new ArrayList<>();
    private BlockRef head;

    Rollup(ChainId chain, TestNetwork network) {
      this.chain = chain;
      this.votes = network.topicsOf(new Sender.Sequencer(chain)).writer("votes");
      this.head = TestNetwork.anchorOf(chain);
    }

    void vote(SlotRecord.StartSc start) {
      var next = after(head, "candidate of " + start.instance());
      var number = VoteNumber.NONE.next();
      write(
          store,
          Topic.BLOCK_VERDICT,
          new BlockVerdict.CandidateAccepted(
              chain, start.instance(), number, next.hash(), Digests.NONE, CheckedBy.EVIDENCE));
      var candidate = new CandidateRef(next.number(), next.hash(), head.hash());
      var ballot = new Vote.Ballot.Commit(candidate, Digests.NONE);
      write(
          votes,
          Topic.VOTE,
          new Vote(start.instance(), start.bundle().firstId(), chain, number, ballot));
      if (!changeTheirMind || !chain.equals(A)) {
        return;
      }
      write(votes, Topic.VOTE, new VoteWithdrawn(start.instance(), chain, number));
      var against = new Vote.Ballot.Abort(REVERTED);
      write(
          votes,
          Topic.VOTE,
          new Vote(start.instance(), start.bundle().firstId(), chain, number.next(), against));
    }

    void makeBlock(Instant at) {
      var next = after(head, "");
      write(
          store,
          Topic.BLOCK_VERDICT,
          new BlockVerdict.Accepted(
              chain,
              new ChainHead(next.number(), next.hash(), at, MailboxRoots.EMPTY),
              head.hash(),
              draft,
              CheckedBy.EVIDENCE));
      draft.clear();
      head = next;
    }

    private static BlockRef after(BlockRef parent, String salt) {
      var hash = Keccak256.hash((parent + salt).getBytes(UTF_8));
      return new BlockRef(parent.number().next(), Hash32.of(hash));
    }
  }

  /** Says what L1 did to superblocks. */
  void tell(SettlementEvent... events) {
    for (var event : events) {
      write(superblocks, Topic.SUPERBLOCK, event);
    }
  }

  private void write(TopicWriter writer, Topic topic, ProtocolMessage message) {
    var _ =
        writer
            .append(OutgoingMessage.of(topic, message))
            .whenComplete((_, failure) -> {
              if (failure != null) {
                failures.add(failure);
              }
            });
  }

  static XtRequest xt(long salt) {
    return new XtRequest(
        List.of(
            new TransactionRequest(A, List.of(Bytes.of((byte) salt, (byte) 1))),
            new TransactionRequest(B, List.of(Bytes.of((byte) salt, (byte) 2)))));
  }

  static XtOffer offer(Slot slot, XtRequest xt) {
    return new XtOffer(
        slot, 0, xt, xt.id(), 0, Instant.EPOCH, Instant.parse("2100-01-01T00:00:00Z"), List.of());
  }

  <R extends SlotRecord> List<R> all(Class<R> type) {
    return log.stream().map(SlotEntry::record).filter(type::isInstance).map(type::cast).toList();
  }

  /** The superblocks, oldest first, each with the slot whose end made it. */
  List<SlotClosed> built() {
    return all(SlotClosed.class).stream()
        .filter(closed -> closed.outcome() instanceof Outcome.Built)
        .toList();
  }

  /** Waits for that many more superblocks than there are. */
  void awaitBuilt(int more) {
    var wanted = built().size() + more;
    await().atMost(LONG).until(() -> built().size() >= wanted);
  }

  /** Waits until every xT that there was is settled, and there is no other. */
  void awaitRest() {
    haveXts = false;
    var slot = opening().slot();
    await()
        .atMost(LONG)
        .until(() ->
            opening().slot().isAfter(slot)
                && opening().ledger().unsettled().isEmpty()
                && all(StartSc.class).size() == all(Decided.class).size());
  }

  /** Where the last slot started. */
  SlotOpening opening() {
    return all(SlotRecord.Opens.class).getLast().opening();
  }

  /** The records that were appended together with {@code record}, it included. */
  List<SlotRecord> batchOf(SlotRecord record) {
    var at = log.stream().filter(entry -> entry.record().equals(record)).findFirst().orElseThrow();
    return log.stream()
        .filter(entry -> entry.timestamp().equals(at.timestamp()))
        .map(SlotEntry::record)
        .toList();
  }

  /** Whatever went away in between. */
  void assertThatNothingContradicts() {
    var decided = new HashSet<InstanceId>();
    assertThat(all(Decided.class))
        .as("agreement: one decision per instance")
        .allMatch(d -> decided.add(d.instance()));
    assertThat(all(SlotClosed.class))
        .as("each slot ends once, in order")
        .extracting(closed -> closed.slot().value())
        .isSorted()
        .doesNotHaveDuplicates();
    var built = built();
    assertThat(built)
        .as("superblock numbers without a gap")
        .extracting(closed -> ((Outcome.Built) closed.outcome()).number().value())
        .containsExactlyElementsOf(LongStream.rangeClosed(1, built.size()).boxed().toList());
    assertThat(failures).isEmpty();
  }

  @Override
  public void close() {
    reader.close();
    queue.close();
    store.close();
    superblocks.close();
    rollups.forEach(rollup -> rollup.votes.close());
  }
}
