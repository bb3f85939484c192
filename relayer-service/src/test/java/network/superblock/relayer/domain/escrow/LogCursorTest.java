package network.superblock.relayer.domain.escrow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
        var rewound =
            ancestorsOf(cursor).filter(it -> it.height() <= common).findFirst().orElseThrow();
        assertThat(height - rewound.height()).isBetween((long) depth, 4L * depth);
      }
    }
    assertThat(ancestorsOf(cursor)).hasSameSizeAs(cursor.blocks());
  }

  private static Stream<LogCursor> ancestorsOf(LogCursor cursor) {
    return Stream.iterate(
            Optional.of(cursor), Optional::isPresent, it -> it.flatMap(LogCursor::previous))
        .map(Optional::orElseThrow);
  }

  private static BlockRef block(long height) {
    return new BlockRef(new BlockNumber(height), AbiWord.of(height));
  }
}
