package network.superblock.bench.decision;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.bench.kafka.Clients;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.messages.envelope.SignedRecord;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.service.kafka.TopicWriter;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * Plays the queue, sequencers that vote for every bundle at once, and a block store that accepts
 * every block. Only the signing of offers may run outside the reader's thread.
 */
final class ScriptedRollups implements AutoCloseable {

  /** slot-service checks no head's signature, but it settles only heads that have one. */
  private static final HeadSignature SIGNED =
      new HeadSignature(0, Hash32.ZERO, Bytes.of(new byte[64]));

  private static final VoteNumber FIRST_VOTE = new VoteNumber(1);

  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final Map<ChainId, EnvelopeSigner> sequencers = new HashMap<>();
  private final EnvelopeSigner queue = Participants.signerOf(Participants.QUEUE);
  private final EnvelopeSigner store = Participants.signerOf(Participants.STORE);
  private final KafkaProducer<byte[], byte[]> votes;
  private final KafkaProducer<byte[], byte[]> others;

  ScriptedRollups(String kafka) {
    for (var chain : Participants.CHAINS) {
      sequencers.put(chain, Participants.signerOf(new Sender.Sequencer(chain)));
    }
    this.votes = Clients.producer(kafka, "sequencers");
    this.others = Clients.producer(kafka, "queue-and-store");
  }

  /** Signs an offer in advance, so that signing is not measured. */
  SignedRecord signed(XtOffer offer) {
    return queue.sign(Topic.XT, offer);
  }

  void offer(SignedRecord offer) {
    write(others, offer);
  }

  /** Both chains' candidate blocks are valid, and both vote for the bundle. */
  void vote(StartSc start) {
    var signed = new ArrayList<SignedRecord>();
    for (var chain : start.bundle().chains()) {
      var sequencer = sequencers.get(chain);
      if (sequencer == null) {
        continue;
      }
      var parent = Participants.block(chain, 1);
      var candidate = Participants.block(chain, 2);
      var ref = new CandidateRef(candidate.number(), candidate.hash(), parent.hash());
      var commit = new Ballot.Commit(ref, Digests.NONE, MailboxRoots.EMPTY, start.bundle().hash());
      var vote = new Vote(start.instance(), start.bundle().firstId(), chain, FIRST_VOTE, commit);
      signed.add(sequencer.sign(Topic.VOTE, vote));
      var verdict =
          new BlockVerdict.CandidateAccepted(
              chain,
              start.instance(),
              FIRST_VOTE,
              candidate.hash(),
              Digests.NONE,
              CheckedBy.EVIDENCE);
      write(others, store.sign(Topic.BLOCK_VERDICT, verdict));
    }
    signed.forEach(vote -> write(votes, vote));
  }

  /**
   * Every chain makes one block, and the block store accepts it. A chain without a block for a slot
   * would get no xT.
   */
  void makeBlocks() {
    for (var chain : sequencers.keySet()) {
      var block = Participants.block(chain, 1);
      var at = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      var verdict =
          new BlockVerdict.Accepted(
              chain,
              new ChainHead(block.number(), block.hash(), at, MailboxRoots.EMPTY, SIGNED),
              Participants.block(chain, 0).hash(),
              List.of(),
              CheckedBy.EVIDENCE);
      write(others, store.sign(Topic.BLOCK_VERDICT, verdict));
    }
  }

  /** Returns the errors of the records that Kafka did not take. */
  List<Throwable> failures() {
    return failures;
  }

  private void write(KafkaProducer<byte[], byte[]> producer, SignedRecord signed) {
    var _ =
        producer.send(
            TopicWriter.toKafka(signed, Instant.now()),
            (_, failure) -> {
              if (failure != null) {
                failures.add(failure);
              }
            });
  }

  @Override
  public void close() {
    votes.close();
    others.close();
  }
}
