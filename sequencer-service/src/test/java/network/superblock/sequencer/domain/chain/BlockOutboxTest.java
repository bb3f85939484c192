package network.superblock.sequencer.domain.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.protocol.message.block.BrokenXt;
import org.junit.jupiter.api.Test;

class BlockOutboxTest {

  @Test
  void aBlockStillGivesUpItsXtsWhenItIsSentAgainAfterTheStoreWentBack() {
    var parent = new BlockRef(new BlockNumber(0), AbiWord.of(1));
    var asTheClientHasIt =
        new L2Block(
            new Slot(1),
            new ChainId(1),
            new BlockNumber(1),
            AbiWord.of(2),
            parent.hash(),
            List.of(),
            Bytes.EMPTY,
            List.of(),
            BlockEvidence.NONE);
    var broken = List.of(new BrokenXt(new XtId(AbiWord.of(3)), "it fails"));
    var outbox = new BlockOutbox(parent);
    var _ = outbox.send(asTheClientHasIt.withBroken(broken));

    outbox.rewind(parent);
    outbox.fill(asTheClientHasIt);

    assertThat(outbox.find(new BlockNumber(1)).map(L2Block::broken)).contains(broken);
  }
}
