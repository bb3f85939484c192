package network.superblock.acceptance;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.contracts.PublisherRole;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.messages.envelope.VoteSignatures;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.service.clock.WallClock;
import network.superblock.service.kafka.TopicWriter;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Takes the lead of the log with slot-service's real key, and writes whatever it likes. */
final class StolenSlotKey implements AutoCloseable {

  private static final Sender THIEF = new Sender.Publisher(Role.SLOT_SERVICE, "thief");
  private static final Term TERM = new Term(1_000_000);
  private static final SigningKey KEY = Accounts.keyOf(PublisherRole.SLOT_SERVICE).signingKey();

  private final NetworkId network;
  private final KafkaProducer<byte[], byte[]> kafka;
  private final SlotOpening last;

  /** slot-service must have stopped, or it would take the lead back. */
  StolenSlotKey(NetworkId network, String bootstrapServers) {
    this.network = network;
    this.last = SlotTopicRelay.read(bootstrapServers).openings().getLast();
    this.kafka =
        new KafkaProducer<>(
            Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers),
            new ByteArraySerializer(),
            new ByteArraySerializer());
    write(new SlotRecord.LeaderClaim(TERM, THIEF.name()));
  }

  /** Commits an xT that never started. The thief signs the votes itself. */
  void commit(XtRequest xt, CandidateRef candidate) {
    var instance = new InstanceId(last.slot(), new SequenceNumber(1_000));
    var ballot =
        new Ballot.Commit(candidate, Digests.NONE, MailboxRoots.EMPTY, Bundle.of(xt).hash());
    var votes = new TreeMap<ChainId, Decision.CountedVote>();
    for (var chain : xt.chains()) {
      var vote = new Vote(instance, xt.id(), chain, VoteNumber.NONE.next(), ballot);
      votes.put(
          chain,
          new Decision.CountedVote(
              vote.number(), new VoteSignatures(network).sign(vote, ballot, KEY)));
    }
    write(new SlotRecord.Decided(instance, List.of(xt.id()), new Decision.Commit(votes)));
  }

  /** Opens a slot that names this block as the rollup's last accepted one. */
  void open(ChainId chain, BlockRef head) {
    var heads = new TreeMap<>(last.heads());
    heads.put(chain, head);
    write(
        new SlotRecord.StartSlot(
            new SlotOpening(
                last.slot().next(),
                last.version(),
                heads,
                last.l1Block(),
                last.inputs(),
                last.ledger())));
  }

  private void write(SlotRecord record) {
    var signed = new EnvelopeSigner(network, THIEF, KEY).sign(Topic.SLOT, TERM, record);
    var _ =
        kafka.send(
            TopicWriter.toKafka(signed, Topic.DEFAULT_PARTITIONS, new WallClock().instant()));
    kafka.flush();
  }

  @Override
  public void close() {
    kafka.close();
  }
}
