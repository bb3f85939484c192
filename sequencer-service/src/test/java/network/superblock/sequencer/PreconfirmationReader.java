package network.superblock.sequencer;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Topic;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.protocol.message.PreconfirmationRecord;
import network.superblock.service.kafka.ReadFrom;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicReader;

/** Reads what sequencers promise. */
final class PreconfirmationReader implements AutoCloseable {

  private final List<PreconfirmationRecord> read = new CopyOnWriteArrayList<>();
  private final TopicReader reader;

  PreconfirmationReader(TopicClients topics) {
    this.reader =
        topics.read(
            "promises",
            EnumSet.of(Topic.PRECONF_COMMITMENT, Topic.PRECONF_TXLIST),
            ReadFrom.beginning(),
            records ->
                records.forEach(record -> read.add((PreconfirmationRecord) record.message())));
  }

  /** The commitments of a chain in order, each once; waits until there are so many. */
  List<SignedCommitment> commitments(ChainId chain, int count) {
    return await()
        .atMost(TIMEOUT)
        .until(() -> commitments(chain), found -> Objects.requireNonNull(found).size() >= count);
  }

  private List<SignedCommitment> commitments(ChainId chain) {
    return read.stream()
        .filter(message -> message.chain().equals(chain))
        .filter(PreconfirmationRecord.Commitment.class::isInstance)
        .map(PreconfirmationRecord.Commitment.class::cast)
        .map(message -> SignedCommitment.decode(ByteString.copyFrom(message.signed().toArray())))
        .distinct()
        .toList();
  }

  void awaitAgain(SignedCommitment promise) {
    var bytes = HexFormat.of().formatHex(promise.encode().toByteArray());
    await()
        .atMost(TIMEOUT)
        .until(() ->
            read.stream()
                    .filter(message ->
                        message instanceof PreconfirmationRecord.Commitment each
                            && each.signed().toHex().equals(bytes))
                    .count()
                > 1);
  }

  /** Waits for the list of that name. */
  void awaitList(Hash32 hash) {
    await()
        .atMost(TIMEOUT)
        .until(() ->
            read.stream()
                .anyMatch(message ->
                    message instanceof PreconfirmationRecord.TxList list
                        && list.hash().equals(hash)));
  }

  @Override
  public void close() {
    reader.close();
  }
}
