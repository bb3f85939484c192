package network.superblock.sequencer.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.service.lifecycle.UnavailableException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecentHeadsFileTest {

  @Test
  void theNextProcessFindsTheLastWindowOfTheNewestChain(@TempDir Path folder) {
    var data = new DataDirectory(folder.resolve("new"));
    var file = new RecentHeadsFile(data);

    file.add(LongStream.rangeClosed(1, 100).mapToObj(number -> block(number, 0)).toList());
    file.add(List.of(block(90, 1), block(95, 0)));

    var stored = new RecentHeadsFile(data).stored();
    assertThat(stored).isEqualTo(file.stored());
    assertThat(stored.rewinds()).isEqualTo(1);
    assertThat(stored.hashes().firstKey()).isEqualTo(new BlockNumber(37));
    assertThat(stored.hashes().lastKey()).isEqualTo(new BlockNumber(90));
  }

  @Test
  void theNextProcessKnowsOfAVoteUntilABlockOfItsHeightIsSent(@TempDir Path folder) {
    var data = new DataDirectory(folder);
    var file = new RecentHeadsFile(data);
    var instance = new InstanceId(new Slot(1), new SequenceNumber(0));

    file.add(List.of(block(1, 0), new CandidateBlock(instance, new VoteNumber(1), block(2, 0))));
    assertThat(new RecentHeadsFile(data).stored().mayReplace(block(1, 0).ref())).isTrue();

    file.add(List.of(block(2, 0)));
    assertThat(new RecentHeadsFile(data).stored().mayReplace(block(2, 0).ref())).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-1", "0\n5", "0\n5 0x12", "on"})
  void aDamagedFileStopsTheStart(String text, @TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("recent-heads"), text);

    assertThatThrownBy(() -> new RecentHeadsFile(new DataDirectory(folder)))
        .hasMessageContaining("recent-heads is damaged");
  }

  @Test
  void aBlockCountsOnlyOnceTheDiskHasIt(@TempDir Path folder) throws IOException {
    var data = new DataDirectory(folder.resolve("data"));
    var file = new RecentHeadsFile(data);
    Files.move(data.path(), folder.resolve("away"));
    Files.createFile(data.path());

    assertThatThrownBy(() -> file.add(List.of(block(1, 0))))
        .isInstanceOf(UnavailableException.class);

    Files.delete(data.path());
    file.add(List.of(block(1, 0)));
    assertThat(new RecentHeadsFile(data).stored().hashes()).containsOnlyKeys(new BlockNumber(1));
  }

  private static L2Block block(long number, long rewinds) {
    return new L2Block(
            new Slot(1),
            new ChainId(1),
            new BlockNumber(number),
            AbiWord.of(number + 1000 * rewinds),
            AbiWord.of(number - 1),
            List.of(),
            Bytes.EMPTY,
            List.of(),
            new BlockEvidence(List.of(), List.of(), List.of()))
        .withRewinds(rewinds);
  }
}
