package network.superblock.sequencer.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.clients.execution.Payload;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.trie.OrderedRoot;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.sequencer.domain.api.JournalEntry;
import network.superblock.sequencer.domain.api.SequencerEffect.DeleteEntry;
import network.superblock.sequencer.domain.api.SequencerEffect.WriteEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockJournalFilesTest {

  private static final Payload LARGE = payload(7, Bytes.fromHex("02" + "ab".repeat(100_000)));

  @TempDir private Path folder;

  @Test
  void aDataDirectoryOfAnEarlierReleaseHasAnEmptyJournal() {
    assertThat(open().entries()).isEmpty();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void theNextProcessFindsWhatWasFlushed() {
    var replaced = payload(7, Bytes.fromHex("0201"));
    var deleted = payload(8, Bytes.fromHex("0202"));
    var listed = payload(9, Bytes.fromHex("0203"));
    var journal = open();
    List.of(write(replaced), write(LARGE), write(deleted)).forEach(journal::queue);
    journal.queue(new DeleteEntry(deleted.header().number()));
    journal.queue(new WriteEntry(write(listed).entry(), Optional.empty()));

    journal.flush();

    var next = open();
    assertThat(next.entries())
        .containsExactlyInAnyOrder(write(LARGE).entry(), write(listed).entry());
    assertThat(next.read(LARGE.header().ref())).contains(LARGE);
    assertThat(List.of(replaced, deleted, listed))
        .allSatisfy(it -> assertThat(next.read(it.header().ref())).isEmpty());
  }

  /** A release has written this file. Never write it anew. */
  @Test
  void aJournalOfFormat11Opens() throws IOException {
    var block = payload(7, Bytes.fromHex("0201"));
    Files.createDirectory(folder.resolve("journal"));
    Files.copy(Path.of("src/test/released/journal/7"), folder.resolve("journal/7"));

    assertThat(open().entries()).containsExactly(write(block).entry());
    assertThat(open().read(block.header().ref())).contains(block);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 70, 1_000, 100_000})
  void aDamagedBlockIsNotReturned(int position) throws IOException {
    var journal = open();
    journal.queue(write(LARGE));
    journal.flush();
    var file = folder.resolve("journal/7");
    Files.writeString(file, Files.readString(file).substring(0, position));

    assertThat(open().entries()).hasSize(position < 1_000 ? 0 : 1);
    assertThat(open().read(LARGE.header().ref())).isEmpty();
  }

  private BlockJournalFiles open() {
    return new BlockJournalFiles(DataDirectory.open(folder));
  }

  private static WriteEntry write(Payload payload) {
    var header = payload.header();
    var rlp = payload.block().encoded();
    return new WriteEntry(
        new JournalEntry(header.ref(), header.parentHash(), header.timestamp(), true, rlp.size()),
        Optional.of(
            new L2Block(
                new Slot(1),
                new ChainId(1),
                header.number(),
                header.hash(),
                header.parentHash(),
                List.of(),
                rlp,
                payload.requests(),
                BlockEvidence.NONE)));
  }

  private static Payload payload(long number, Bytes transaction) {
    var transactions = List.of(transaction);
    var none = Hash32.ZERO;
    var header =
        new BlockHeader(
            none,
            Address.of(new byte[20]),
            none,
            OrderedRoot.of(transactions),
            none,
            Bytes.of(new byte[256]),
            BigInteger.ZERO,
            new BlockNumber(number),
            60_000_000,
            0,
            Instant.ofEpochSecond(number),
            Bytes.EMPTY,
            none,
            Bytes.of(new byte[8]),
            BigInteger.ONE,
            none,
            0,
            0,
            none,
            none);
    return new Payload(new EthereumBlock(header, transactions), List.of(Bytes.fromHex("01ff")));
  }
}
