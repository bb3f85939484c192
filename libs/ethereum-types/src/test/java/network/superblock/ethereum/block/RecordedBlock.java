package network.superblock.ethereum.block;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.Vectors;
import network.superblock.ethereum.rlp.MalformedRlpException;

/** A block as a real node mined it, which src/test/vectors/record-block.mjs wrote. */
record RecordedBlock(
    BlockNumber number, Hash32 hash, Instant timestamp, Bytes rlp, List<Bytes> receipts) {

  /** Two blocks in a row. */
  static List<RecordedBlock> all() {
    var blocks = new ArrayList<RecordedBlock>();
    var lines = Vectors.lines("mined-blocks.txt");
    for (var i = 0; i < lines.size(); i++) {
      var line = lines.get(i);
      if (line.getFirst().equals("block")) {
        blocks.add(
            new RecordedBlock(
                new BlockNumber(Long.parseLong(line.get(1))),
                Hash32.fromHex(line.get(2)),
                Instant.ofEpochSecond(Long.parseLong(line.get(3))),
                Bytes.fromHex(lines.get(i + 1).get(1)),
                new ArrayList<>()));
      }
      if (line.getFirst().equals("receipt")) {
        blocks.getLast().receipts().add(Bytes.fromHex(line.get(1)));
      }
    }
    return blocks;
  }

  EthereumBlock decoded() {
    try {
      return EthereumBlock.decode(rlp);
    } catch (MalformedRlpException e) {
      throw new AssertionError(e);
    }
  }
}
