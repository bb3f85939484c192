package network.superblock.sequencer.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import network.superblock.clients.execution.engine.ExecutionPayloadV3;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.BlockEvidence;
import org.junit.jupiter.api.Test;

class SequencerInputReaderTest {

  private static final Bytes REQUEST = Bytes.fromHex("01aabb");

  @Test
  void aFetchedBlockMustComeWithTheRequestsOfItsHeader() {
    assertThat(SequencerInputReader.isIntact(fetchedWith(REQUEST))).isTrue();

    assertThat(SequencerInputReader.isIntact(fetchedWith())).isFalse();
    assertThat(SequencerInputReader.isIntact(fetchedWith(Bytes.fromHex("01aacc")))).isFalse();
    assertThat(SequencerInputReader.isIntact(fetchedWith(REQUEST, Bytes.fromHex("02")))).isFalse();
  }

  private static L2Block fetchedWith(Bytes... requests) {
    var header = header(new EthereumBlock(header(Hash32.ZERO), List.of()).transactionsRoot());
    return new L2Block(
        new Slot(1),
        new ChainId(1),
        header.number(),
        header.hash(),
        header.parentHash(),
        List.of(),
        new EthereumBlock(header, List.of()).encoded(),
        List.of(requests),
        BlockEvidence.NONE);
  }

  private static BlockHeader header(Hash32 transactionsRoot) {
    return new BlockHeader(
        /* parentHash= */ Hash32.ZERO,
        Address.ZERO,
        /* stateRoot= */ Hash32.ZERO,
        transactionsRoot,
        /* receiptsRoot= */ Hash32.ZERO,
        Bytes.of(new byte[256]),
        BigInteger.ZERO,
        new BlockNumber(1),
        /* gasLimit= */ 30_000_000,
        /* gasUsed= */ 0,
        Instant.EPOCH,
        Bytes.EMPTY,
        /* randomness= */ Hash32.ZERO,
        Bytes.of(new byte[8]),
        BigInteger.ONE,
        /* withdrawalsRoot= */ Hash32.ZERO,
        /* blobGasUsed= */ 0,
        /* excessBlobGas= */ 0,
        /* parentBeaconBlockRoot= */ Hash32.ZERO,
        ExecutionPayloadV3.requestsHash(List.of(REQUEST)));
  }
}
