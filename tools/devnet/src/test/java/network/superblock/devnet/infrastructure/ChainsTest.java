package network.superblock.devnet.infrastructure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainsTest {

  private static final String HASH = "0x" + "aa".repeat(32);
  private static final BlockRef GENESIS = new BlockRef(new BlockNumber(0), Hash32.fromHex(HASH));

  @TempDir private Path folder;

  @Test
  void aNewOpRollupsSequencerNeedNotWaitForTheLogBeforeBlock1() {
    Chains.initSequencerFiles(folder.resolve("mode"), GENESIS);

    assertThat(folder.resolve("mode")).hasContent("on");
    assertThat(folder.resolve("restart-note")).hasContent("closed " + HASH);
  }

  @Test
  void aSequencerThatHasRunKeepsItsOpenNote() throws IOException {
    var note = Files.writeString(folder.resolve("restart-note"), "open");

    Chains.initSequencerFiles(Files.writeString(folder.resolve("mode"), "on"), GENESIS);

    assertThat(note).hasContent("open");
  }
}
