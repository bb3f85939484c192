package network.superblock.service.kafka;

import static network.superblock.service.kafka.Messages.A;
import static network.superblock.service.kafka.Messages.outgoing;
import static network.superblock.service.kafka.Messages.xt;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a reader gets, from where, and in which order. */
@Timeout(180)
@Tag("acceptance")
class TopicReaderIT extends TopicReading {

  @Test
  void readsWhatWasWrittenInOrderWithItsSenderAndTime() throws Exception {
    var at = Instant.parse("2026-01-01T00:00:00.123Z");
    var writer = closing(queue.writer("test"));
    var appended = writer.append(List.of(outgoing(1)), at).get().getFirst();
    var collecting = new Collecting();
    read(Set.of(Topic.XT), ReadFrom.beginning(), collecting);
    var received = collecting.awaitSize(1).getFirst();
    assertThat(received)
        .isEqualTo(
            new ReceivedRecord(
                Topic.XT, appended.partition(), appended.offset(), at, QUEUE, new Term(0), xt(1)));
    assertThat(appended.timestamp()).isEqualTo(at);
  }

  @Test
  void aClosedWriterOpensNoNewConnection() throws Exception {
    var writer = queue.writer("test");
    writer.append(outgoing(1)).get();

    writer.close();

    assertThat(writer.append(outgoing(2))).isCompletedExceptionally();
  }

  @Test
  void keepsTheOrderOfABatchInEachPartition() throws Exception {
    var writer = closing(queue.writer("test"));
    var all = IntStream.range(0, 500).mapToObj(Messages::outgoing).toList();
    writer.append(all).get();
    var collecting = new Collecting();
    read(Set.of(Topic.XT), ReadFrom.beginning(), collecting);
    var received = collecting.awaitSize(500);
    for (var partition = 0; partition < 8; partition++) {
      var here = partition;
      var read = received.stream().filter(each -> each.partition() == here).toList();
      var messages = read.stream().map(ReceivedRecord::message).toList();
      assertThat(messages)
          .isEqualTo(
              all.stream().map(OutgoingMessage::message).filter(messages::contains).toList());
      assertThat(read).extracting(ReceivedRecord::offset).isSorted();
    }
  }

  @Test
  void carriesBlocksOfMegabytes() throws Exception {
    var noise = new byte[8 << 20];
    new Random(1).nextBytes(noise);
    var block =
        TestNetwork.signed(
            new L2Block(
                new Slot(1),
                A,
                new BlockNumber(1),
                Hash32.ZERO,
                Hash32.ZERO,
                List.of(),
                Bytes.of(noise),
                List.of(),
                BlockEvidence.NONE));
    var sequencer = factory.join(new Sender.Sequencer(A));
    closing(sequencer.writer("test")).append(OutgoingMessage.of(Topic.BLOCK, block)).get();
    var collecting = new Collecting();
    var store = factory.join(new Sender.Publisher(Role.BLOCK_STORE_SERVICE, "reads-blocks"));
    closing(store.read("test", Set.of(Topic.BLOCK), ReadFrom.beginning(), collecting));
    assertThat(collecting.awaitSize(1).getFirst().message()).isEqualTo(block);
  }

  @Test
  void goesOnWhereAnotherReaderStood() throws Exception {
    var writer = closing(queue.writer("test"));
    writer.append(outgoing(1)).get();
    var first = new Collecting();
    var reader = read(Set.of(Topic.XT), ReadFrom.beginning(), first);
    awaitCaughtUp(reader);
    var next = reader.next();
    reader.close();
    writer.append(outgoing(2)).get();
    var second = new Collecting();
    read(Set.of(Topic.XT), ReadFrom.offsets(next), second);
    assertThat(second.awaitSize(1)).extracting(ReceivedRecord::message).containsExactly(xt(2));
    assertThat(first.all).hasSize(1);
    var read = first.all.getFirst();
    assertThat(next.next())
        .hasSize(1)
        .containsEntry("sbcp.xt-" + read.partition(), read.offset() + 1);
  }

  @Test
  void readsFromTheEndWhatComesAfterTheOpening() throws Exception {
    var writer = closing(queue.writer("test"));
    writer.append(outgoing(1)).get();
    var collecting = new Collecting();
    var reader = read(Set.of(Topic.XT), ReadFrom.end(), collecting);
    assertThat(reader.caughtUp().toCompletableFuture()).isCompleted();
    writer.append(outgoing(2)).get();
    assertThat(collecting.awaitSize(1)).extracting(ReceivedRecord::message).containsExactly(xt(2));
  }

  /** A service that is stopped while it opens a reader waits for the opening thread to end. */
  @Test
  void leavesTheInterruptToTheThreadThatOpensIt() {
    var receiver =
        new Receiver() {
          @Override
          public void receive(List<ReceivedRecord> records) {}

          @Override
          public void caughtUp() {
            Thread.currentThread().interrupt();
          }
        };
    read(Set.of(Topic.XT), ReadFrom.end(), receiver);
    assertThat(Thread.interrupted()).isTrue();
  }

  /** A sequencer votes only once it has caught up: it must not miss an xT that starts then. */
  @Test
  void hasCaughtUpBeforeItReceivesWhatWasWrittenAfterTheOpening() throws Exception {
    var writer = closing(queue.writer("test"));
    var from = slots.ends(Set.of(Topic.XT)).next();
    writer.append(outgoing(1)).get();
    var to = slots.ends(Set.of(Topic.XT)).next();
    writer.append(outgoing(1)).get();

    var calls = new CopyOnWriteArrayList<String>();
    var receiver =
        new Receiver() {
          @Override
          public void receive(List<ReceivedRecord> records) {
            for (var _ : records) {
              calls.add("record");
            }
          }

          @Override
          public void caughtUp() {
            calls.add("caught up");
          }
        };
    closing(slots.read("test", new TopicReader.OffsetRange(from, to), receiver));
    await().until(() -> calls.size() == 3);
    assertThat(calls).containsExactly("record", "caught up", "record");
  }

  /** A sequencer need not read what is written to all others. */
  @Test
  void readsOfAChainNothingButItsPartition() throws Exception {
    var store = factory.join(new Sender.Publisher(Role.BLOCK_STORE_SERVICE, "reads-of-a-chain"));
    var from = ReadFrom.beginning();
    var writer = closing(store.writer("verdicts"));
    var others = IntStream.range(1, 30).mapToObj(ChainId::new).map(TopicReaderIT::verdict);
    writer.append(others.toList()).get();
    var ours = writer.append(verdict(A)).get();
    var collecting = new Collecting();
    var reader = closing(slots.readOf(A, "test", Set.of(Topic.BLOCK_VERDICT), from, collecting));
    await().until(() -> collecting.all.stream().anyMatch(TopicReaderIT::isOfA));
    assertThat(collecting.all)
        .allSatisfy(each -> assertThat(each.partition()).isEqualTo(ours.partition()));
    assertThat(reader.next().next()).containsOnlyKeys("sbcp.block-verdict-" + ours.partition());
  }

  private static OutgoingMessage verdict(ChainId chain) {
    return OutgoingMessage.of(
        Topic.BLOCK_VERDICT,
        new BlockVerdict.Rejected(
            chain, new BlockRef(new BlockNumber(1), Hash32.ZERO), "late", ""));
  }

  private static boolean isOfA(ReceivedRecord received) {
    return received.message() instanceof BlockVerdict verdict && verdict.chain().equals(A);
  }
}
