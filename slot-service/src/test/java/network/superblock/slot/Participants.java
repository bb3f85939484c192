package network.superblock.slot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.slot.Replica.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.service.kafka.TopicClients;
import network.superblock.testkit.TestNetwork;

/**
 * Plays two rollups, the queue, the block store and the superblock service, one step at a time. A
 * slot ends only when the test says so.
 */
final class Participants {

  static final ChainId A = new ChainId(77777);
  static final ChainId B = new ChainId(88888);
  static final List<ChainId> CHAINS = List.of(A, B);

  static final Sender QUEUE = new Sender.Publisher(Role.XT_QUEUE_SERVICE, "queue");
  static final Sender STORE = new Sender.Publisher(Role.BLOCK_STORE_SERVICE, "store");
  static final Sender SUPERBLOCKS = new Sender.Publisher(Role.SUPERBLOCK_SERVICE, "superblocks");

  private static final VoteNumber FIRST_VOTE = VoteNumber.NONE.next();

  private final TestNetwork network;
  private final List<SlotEntry> log = new CopyOnWriteArrayList<>();
  private final Map<ChainId, BlockRef> heads = new HashMap<>();
  private byte offers;

  /** Sets the clock so that the first leader is elected at the genesis. */
  Participants(TestNetwork network) {
    this.network = network;
    network.clock().set(network.schedule().genesis().minus(Replica.LEADER_TIMEOUT));
    var topics = network.beanOf(QUEUE, TopicClients.class);
    network.closing(topics.readSlots("participants", SlotLogPosition.BEGINNING, log::addAll));
  }

  /** The block from which the network follows the rollup. */
  static BlockRef anchorOf(ChainId chain) {
    return new BlockRef(new BlockNumber(0), hash(chain.toString()));
  }

  /** Commits an xT in the open slot, ends the slot, and returns its superblock. */
  Outcome.Built buildSuperblock(Replica leader) {
    var start = startXt();
    voteFor(start);
    assertThat(awaitDecision(start).decision().isCommit()).as("%s commits", start).isTrue();
    deliver(start, leader);
    var closed = endSlot();
    assertThat(closed.leftOut()).isEmpty();
    var built = (Outcome.Built) closed.outcome();
    assertThat(built.xts()).containsKey(start.instance());
    assertThat(built.heads()).containsOnlyKeys(CHAINS);
    return built;
  }

  /** Offers an xT, and waits until it starts. */
  StartSc startXt() {
    var xt = offerXt();
    return awaitRecord(StartSc.class, start -> start.bundle().firstId().equals(xt.id()));
  }

  /** Offers an xT in the open slot. Each rollup makes a block first, to show that it keeps up. */
  XtRequest offerXt() {
    var slot = openSlot();
    CHAINS.forEach(chain -> network.send(STORE, Topic.BLOCK_VERDICT, nextBlock(chain, List.of())));
    offers++;
    var xt =
        new XtRequest(
            List.of(
                new TransactionRequest(A, List.of(Bytes.of(offers, (byte) 1))),
                new TransactionRequest(B, List.of(Bytes.of(offers, (byte) 2)))));
    var starts =
        log.stream()
            .filter(entry -> entry.record() instanceof StartSc start && start.slot().equals(slot))
            .count();
    var earliest = new InstanceId(slot, new SequenceNumber(starts));
    network.send(QUEUE, Topic.XT, new XtOffer(earliest, Bundle.of(xt)));
    return xt;
  }

  /** Both rollups vote to commit, and the block store accepts their candidate blocks. */
  void voteFor(StartSc start) {
    CHAINS.forEach(chain -> voteFor(start, chain));
  }

  /** The first rollup votes to commit, takes that back, and votes against. */
  void changeVote(StartSc start) {
    var instance = start.instance();
    var xt = start.bundle().firstId();
    var sequencer = new Sender.Sequencer(A);
    voteFor(start, A);
    network.send(sequencer, Topic.VOTE, new VoteWithdrawn(instance, A, FIRST_VOTE));
    var against = new Ballot.Abort(new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "reverted"));
    network.send(sequencer, Topic.VOTE, new Vote(instance, xt, A, FIRST_VOTE.next(), against));
  }

  private void voteFor(StartSc start, ChainId chain) {
    var instance = start.instance();
    var xt = start.bundle().firstId();
    var head = headOf(chain);
    var candidate =
        new CandidateRef(head.number().next(), hash(chain + " " + instance), head.hash());
    network.send(
        STORE,
        Topic.BLOCK_VERDICT,
        new BlockVerdict.CandidateAccepted(
            chain, instance, FIRST_VOTE, candidate.hash(), Digests.NONE, CheckedBy.EVIDENCE));
    var ballot =
        new Ballot.Commit(candidate, Digests.NONE, MailboxRoots.EMPTY, start.bundle().hash());
    network.send(
        new Sender.Sequencer(chain), Topic.VOTE, new Vote(instance, xt, chain, FIRST_VOTE, ballot));
  }

  Decided awaitDecision(StartSc start) {
    return awaitRecord(Decided.class, decided -> decided.instance().equals(start.instance()));
  }

  /** The block store accepts a block with the xT from each rollup. */
  List<BlockVerdict> deliver(StartSc start) {
    var verdicts =
        CHAINS.stream().map(chain -> nextBlock(chain, List.of(start.instance()))).toList();
    verdicts.forEach(verdict -> network.send(STORE, Topic.BLOCK_VERDICT, verdict));
    return verdicts;
  }

  private void deliver(StartSc start, Replica leader) {
    deliver(start).forEach(verdict -> leader.awaitReceived(verdict, 1));
  }

  private BlockVerdict nextBlock(ChainId chain, List<InstanceId> xts) {
    var parent = headOf(chain);
    var block = new BlockRef(parent.number().next(), hash(parent.toString()));
    heads.put(chain, block);
    var now = network.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    var head =
        TestNetwork.signed(
            chain, new ChainHead(block.number(), block.hash(), now, MailboxRoots.EMPTY));
    return new BlockVerdict.Accepted(chain, head, parent.hash(), xts, CheckedBy.EVIDENCE);
  }

  private BlockRef headOf(ChainId chain) {
    return heads.getOrDefault(chain, anchorOf(chain));
  }

  /** Says what L1 did to superblocks, and waits until the leader knows. */
  void tell(Replica leader, SettlementEvent... events) {
    for (var event : events) {
      var before = leader.timesReceived(event);
      network.send(SUPERBLOCKS, Topic.SUPERBLOCK, event);
      leader.awaitReceived(event, before + 1);
    }
  }

  /** Moves the clock to the end of the open slot, and waits until the next one is open. */
  SlotClosed endSlot() {
    var slot = openSlot();
    network.clock().set(network.schedule().endOf(slot));
    assertThat(openSlot()).isEqualTo(slot.next());
    return awaitClosed(slot);
  }

  SlotClosed awaitClosed(Slot slot) {
    return awaitRecord(SlotClosed.class, closed -> closed.slot().equals(slot));
  }

  /** Waits until the log has opened the slot that the clock shows. */
  Slot openSlot() {
    var due = network.schedule().openAt(network.clock().instant());
    return awaitRecord(SlotRecord.Opens.class, opens -> !due.isAfter(opens.slot())).slot();
  }

  /** How the last slot started. */
  SlotOpening opening() {
    return all(SlotRecord.Opens.class).getLast().opening();
  }

  <R extends SlotRecord> R awaitRecord(Class<R> type, Predicate<R> wanted) {
    eventually(type.getSimpleName() + " in the log", () -> all(type).stream().anyMatch(wanted));
    return all(type).stream().filter(wanted).findFirst().orElseThrow();
  }

  <R extends SlotRecord> List<R> all(Class<R> type) {
    return log.stream().map(SlotEntry::record).filter(type::isInstance).map(type::cast).toList();
  }

  /** The records that closed a slot with a superblock, oldest first. */
  List<SlotClosed> built() {
    return all(SlotClosed.class).stream()
        .filter(closed -> closed.outcome() instanceof Outcome.Built)
        .toList();
  }

  /** Checks what must hold whatever went away in between. */
  void assertThatNothingContradicts() {
    assertThat(all(Decided.class))
        .as("agreement: one decision per instance")
        .extracting(Decided::instance)
        .doesNotHaveDuplicates();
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
  }

  private static Hash32 hash(String text) {
    return Hash32.of(Keccak256.hash(text.getBytes(UTF_8)));
  }
}
