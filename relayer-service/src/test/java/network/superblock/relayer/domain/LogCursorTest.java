package network.superblock.relayer.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import org.junit.jupiter.api.Test;

class LogCursorTest {

  @Test
  void aReorgRepeatsASmallMultipleOfItsDepth() {
    var cursor = new LogCursor(List.of(block(0)));
    for (var height = 1; height <= 5_000; height++) {
      cursor = cursor.advance(block(height));
      assertThat(cursor.blocks()).hasSizeLessThan(16);
      for (var depth = 1; depth <= height; depth *= 3) {
        var common = height - depth;
        var rewound = cursor.rewind(it -> it.number().value() <= common).orElseThrow();
        assertThat(height - rewound.height()).isBetween((long) depth, 4L * depth);
      }
    }
    assertThat(cursor.rewind(_ -> false)).isEmpty();
  }

  private static BlockRef block(long height) {
    return new BlockRef(new BlockNumber(height), AbiWord.of(height));
  }
}
