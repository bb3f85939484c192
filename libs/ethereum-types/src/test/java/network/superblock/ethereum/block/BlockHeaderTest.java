package network.superblock.ethereum.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpItem;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import org.junit.jupiter.api.Test;

class BlockHeaderTest {

  private final List<RecordedBlock> recorded = RecordedBlock.all();
  private final BlockHeader header = recorded.getFirst().decoded().header();

  @Test
  void hashesAsTheNodeThatMinedIt() {
    for (var block : recorded) {
      assertThat(block.decoded().header().hash()).isEqualTo(block.hash());
      assertThat(block.decoded().header().number()).isEqualTo(block.number());
      assertThat(block.decoded().header().timestamp()).isEqualTo(block.timestamp());
    }
  }

  @Test
  void namesTheNextBlocksBaseFee() {
    assertThat(recorded.get(1).decoded().header().baseFee()).isEqualTo(header.nextBaseFee());
    assertThat(withFee(1000, 10, 5).nextBaseFee()).isEqualTo(1000);
    assertThat(withFee(1000, 10, 10).nextBaseFee()).isEqualTo(1125);
    assertThat(withFee(1000, 10, 0).nextBaseFee()).isEqualTo(875);
    assertThat(withFee(1, 10, 6).nextBaseFee()).isEqualTo(2);
  }

  @Test
  void refusesWhatIsNoHeader() {
    var fields = header.rlp().items();
    assertRefused(RlpList.of(fields.subList(0, 20)));
    var more = new ArrayList<>(fields);
    more.add(RlpString.EMPTY);
    assertRefused(RlpList.of(more));
    assertRefused(replaced(12, RlpList.of()));
    // Ommers, a number with a leading zero, a time beyond every clock.
    assertRefused(replaced(1, RlpString.of(Hash32.ZERO)));
    assertRefused(replaced(8, RlpString.of(Bytes.fromHex("0001"))));
    assertRefused(replaced(11, RlpString.of(Long.MAX_VALUE)));
  }

  private BlockHeader withFee(long baseFee, long gasLimit, long gasUsed) {
    return new BlockHeader(
        header.parentHash(),
        header.feeRecipient(),
        header.stateRoot(),
        header.transactionsRoot(),
        header.receiptsRoot(),
        header.logsBloom(),
        header.difficulty(),
        header.number(),
        gasLimit,
        gasUsed,
        Instant.EPOCH,
        header.extraData(),
        header.randomness(),
        header.nonce(),
        BigInteger.valueOf(baseFee),
        header.withdrawalsRoot(),
        header.blobGasUsed(),
        header.excessBlobGas(),
        header.parentBeaconBlockRoot(),
        header.requestsHash());
  }

  private RlpList replaced(int index, RlpItem field) {
    List<RlpItem> fields = new ArrayList<>(header.rlp().items());
    fields.set(index, field);
    return RlpList.of(fields);
  }

  private static void assertRefused(RlpList fields) {
    assertThatExceptionOfType(MalformedRlpException.class)
        .isThrownBy(() -> BlockHeader.decode(fields));
  }
}
