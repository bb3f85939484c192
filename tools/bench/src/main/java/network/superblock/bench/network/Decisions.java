package network.superblock.bench.network;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.bench.kafka.BackgroundConsumer;
import network.superblock.bench.kafka.Clients;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.vote.Decision;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Reads the decisions on a network's slot topic. */
public final class Decisions implements AutoCloseable {
  private final Map<XtId, CompletableFuture<Decision>> awaited = new ConcurrentHashMap<>();

  private final BackgroundConsumer listening;

  public Decisions(String kafka) {
    var consumer = Clients.consumerFromEnd(kafka, "decisions", List.of(Topic.SLOT.topicName()));
    this.listening = BackgroundConsumer.start(consumer, "decisions", this::read);
  }

  /** Returns a future for the xT's final decision, which may already be complete. */
  public CompletableFuture<Decision> of(XtId xt) {
    return awaited.computeIfAbsent(xt, _ -> new CompletableFuture<>());
  }

  private void read(ConsumerRecord<byte[], byte[]> record) {
    if (MessageCodec.decode(Bytes.of(record.value())) instanceof Decoding.Decoded decoded
        && decoded.message() instanceof Decided decided) {

      complete(decided);
    }
  }

  private void complete(Decided decided) {
    if (!decided.defersXts()
        && !(decided.decision() instanceof Decision.Abort(var why, _) && why.mayRunAgain())) {
      for (var xt : decided.xts()) {
        of(xt).complete(decided.decision());
      }
    }
  }

  @Override
  public void close() {
    listening.close();
  }
}
