package network.superblock.sequencer.preconfirmation;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.zip.DeflaterOutputStream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.preconfirmation.ssz.Preconfirmation;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.protocol.message.L2Block;

/** The parts of a block that go into its preconfirmation. */
record BlockToPreconfirm(L2Block block, BlockHeader header, RawTxList txList) {

  /**
   * Extracts the header and the compressed transaction list for a block's preconfirmation.
   *
   * @throws IllegalArgumentException if the block is malformed
   */
  static BlockToPreconfirm of(L2Block block) {
    try {
      var decoded = EthereumBlock.decode(block.block());
      var list = decoded.transactionList().encoded().toArray();
      return new BlockToPreconfirm(block, decoded.header(), compressed(list));
    } catch (MalformedRlpException e) {
      throw new IllegalArgumentException("not a block: " + block.hash(), e);
    }
  }

  /**
   * Builds the block's unsigned preconfirmation from its header and transaction list hash.
   *
   * @param windowEnd the end of the block's submission window
   */
  Preconfirmation preconfirmation(Hash32 parent, Instant windowEnd) {
    var nobody = Address.of(new byte[20]);
    return new Preconfirmation(
        false,
        UInt256.of(header.number().value()),
        UInt256.of(header.timestamp().getEpochSecond()),
        UInt256.of(header.gasLimit()),
        header.feeRecipient(),
        UInt256.ZERO,
        txList.hash(),
        parent,
        UInt256.of(windowEnd.getEpochSecond()),
        nobody,
        UInt256.of(block.slot().value()));
  }

  private static RawTxList compressed(byte[] rlp) {
    var out = new ByteArrayOutputStream();
    try (var zlib = new DeflaterOutputStream(out)) {
      zlib.write(rlp);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return RawTxList.of(ByteString.copyFrom(out.toByteArray()));
  }
}
