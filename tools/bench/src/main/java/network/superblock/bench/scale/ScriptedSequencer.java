package network.superblock.bench.scale;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.messages.Topic;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;

/**
 * A fake sequencer that sends one block per second and votes to commit every bundle. After a vote,
 * it delays its next block until the publisher's decision arrives. Thread-safe.
 */
final class ScriptedSequencer {

  private static final VoteNumber FIRST_VOTE = new VoteNumber(1);

  private final ChainId chain;
  private final ScriptedBlocks blocks;
  private final BiConsumer<Topic, ProtocolMessage> kafka;
  private final List<XtRequest> committed = new ArrayList<>();
  private final Map<InstanceId, Bundle> undecided = new HashMap<>();
  private BlockRef head;
  private MailboxRoots roots = MailboxRoots.EMPTY;
  private Instant due;

  ScriptedSequencer(
      ChainId chain,
      BlockRef anchor,
      Instant now,
      ScriptedBlocks blocks,
      BiConsumer<Topic, ProtocolMessage> kafka) {
    this.chain = chain;
    this.head = anchor;
    this.due = now.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    this.blocks = blocks;
    this.kafka = kafka;
  }

  synchronized void sendDueBlocks(Instant now) {
    while (undecided.isEmpty() && !due.isAfter(now)) {
      var block = blocks.on(chain, head, roots, due, committed);
      kafka.accept(Topic.BLOCK, block);
      roots = roots.updatedBy(ScriptedBlocks.changedBy(chain, roots, committed));
      committed.clear();
      head = block.ref();
      due = due.plusSeconds(1);
    }
  }

  synchronized void vote(SlotRecord.StartSc start) {
    var bundle = start.bundle();
    var xts = Stream.concat(committed.stream(), bundle.xts().stream()).toList();
    var block = blocks.on(chain, head, roots, due, xts);
    var candidate = new CandidateRef(block.number(), block.hash(), head.hash());
    var peers = bundle.chains().stream().filter(peer -> !peer.equals(chain)).toList();
    var ballot =
        new Ballot.Commit(
            candidate,
            Digests.NONE,
            block.evidence().rootsTowards(peers),
            bundle.hash(),
            bundle.planHash());
    kafka.accept(Topic.BLOCK, new CandidateBlock(start.instance(), FIRST_VOTE, block));
    kafka.accept(
        Topic.VOTE, new Vote(start.instance(), bundle.firstId(), chain, FIRST_VOTE, ballot));
    undecided.put(start.instance(), bundle);
  }

  synchronized void decided(SlotRecord.Decided decided, Instant now) {
    var bundle = undecided.remove(decided.instance());
    if (bundle == null) {
      return;
    }
    if (decided.decision().isCommit()) {
      committed.addAll(bundle.xts());
    }
    sendDueBlocks(now);
  }
}
