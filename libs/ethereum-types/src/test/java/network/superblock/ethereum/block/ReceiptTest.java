package network.superblock.ethereum.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.trie.OrderedRoot;
import org.junit.jupiter.api.Test;

class ReceiptTest {

  private static final RlpString GAS = RlpString.of(21_000);
  private static final RlpString BLOOM = RlpString.of(Bytes.of(new byte[256]));

  @Test
  void readsAndWritesThoseOfARealNode() throws MalformedRlpException {
    for (var block : RecordedBlock.all()) {
      long gas = 0;
      for (var encoded : block.receipts()) {
        var receipt = Receipt.decode(encoded);
        assertThat(receipt.encoded()).isEqualTo(encoded);
        assertThat(receipt.cumulativeGasUsed()).isGreaterThan(gas);
        gas = receipt.cumulativeGasUsed();
      }
      var header = block.decoded().header();
      assertThat(gas).isEqualTo(header.gasUsed());
      assertThat(OrderedRoot.of(block.receipts())).isEqualTo(header.receiptsRoot());
    }
  }

  @Test
  void readsAndWritesLegacyTypedAndDepositReceipts() throws MalformedRlpException {
    var plain = RlpList.of(RlpString.of(1), GAS, BLOOM, RlpList.of());
    assertThat(unchanged(plain.encoded()).succeeded()).isTrue();
    assertThat(unchanged(typed("01", plain)).succeeded()).isTrue();
    var failed = RlpList.of(RlpString.of(0), GAS, BLOOM, RlpList.of());
    assertThat(unchanged(typed("02", failed)).succeeded()).isFalse();
    var deposit =
        RlpList.of(RlpString.of(1), GAS, BLOOM, RlpList.of(), RlpString.of(7), RlpString.of(1));
    assertThat(unchanged(typed("7e", deposit)).depositFields()).containsExactly(7L, 1L);
  }

  @Test
  void refusesWhatIsNoReceipt() {
    assertRefused(Bytes.EMPTY);
    assertRefused(Bytes.fromHex("02"));
    assertRefused(RlpString.of(GAS.value()).encoded());
    assertRefused(RlpList.of(RlpString.of(2), GAS, BLOOM, RlpList.of()).encoded());
    var log =
        RlpList.of(RlpString.of(Address.of(new byte[20])), RlpList.of(), RlpString.of(Bytes.EMPTY));
    assertRefused(RlpList.of(RlpString.of(0), GAS, BLOOM, RlpList.of(log)).encoded());
    assertRefused(RlpList.of(RlpString.of(1), GAS, BLOOM).encoded());
    assertRefused(RlpList.of(RlpString.of(1), GAS, BLOOM, RlpList.of(), GAS).encoded());
    assertRefused(RlpList.of(RlpString.of(1), GAS, BLOOM, RlpList.of(RlpList.of())).encoded());
  }

  private static Receipt unchanged(Bytes encoded) throws MalformedRlpException {
    var receipt = Receipt.decode(encoded);
    assertThat(receipt.encoded()).isEqualTo(encoded);
    return receipt;
  }

  private static Bytes typed(String type, RlpList fields) {
    return Bytes.fromHex(type).concat(fields.encoded());
  }

  private static void assertRefused(Bytes encoded) {
    assertThatExceptionOfType(MalformedRlpException.class)
        .isThrownBy(() -> Receipt.decode(encoded));
  }
}
