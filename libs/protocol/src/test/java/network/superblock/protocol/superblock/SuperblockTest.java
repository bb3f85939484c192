package network.superblock.protocol.superblock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Vectors;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import org.junit.jupiter.api.Test;

class SuperblockTest {

  private static final XtId FIRST = new XtId(Vectors.hash("first"));
  private static final XtId SECOND = new XtId(Vectors.hash("second"));

  @Test
  void hashesItsFiveFieldsAsWords() {
    var superblock = superblock(List.of(FIRST, SECOND));
    var words =
        Bytes.fromHex("0".repeat(63) + "7" + "0".repeat(62) + "1f")
            .concat(Vectors.hash("parent").bytes())
            .concat(superblock.blocksRoot().bytes())
            .concat(superblock.xtsHash().bytes());
    assertThat(superblock.hash()).isEqualTo(Keccak256.hash(words));
  }

  @Test
  void theOrderOfTheXtsCounts() {
    var both = Keccak256.hash(FIRST.hash().bytes().concat(SECOND.hash().bytes()));
    assertThat(superblock(List.of(FIRST, SECOND)).xtsHash()).isEqualTo(both);
    assertThat(superblock(List.of(SECOND, FIRST)).xtsHash()).isNotEqualTo(both);
    assertThat(superblock(List.of()).xtsHash()).isEqualTo(Keccak256.hash(Bytes.EMPTY));
  }

  private static Superblock superblock(List<XtId> xts) {
    var blocks = new TreeMap<ChainId, BlockRef>();
    blocks.put(new ChainId(77777), new BlockRef(new BlockNumber(3), Vectors.hash("block")));
    return new Superblock(
        new SuperblockNumber(7), new Slot(31), Vectors.hash("parent"), blocks, xts);
  }
}
