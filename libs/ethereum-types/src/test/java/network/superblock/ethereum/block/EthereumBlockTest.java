package network.superblock.ethereum.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpItem;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import org.junit.jupiter.api.Test;

class EthereumBlockTest {

  private static final RlpList NONE = RlpList.of();

  private final EthereumBlock block = RecordedBlock.all().getFirst().decoded();

  @Test
  void encodesWhatTheNodeMined() {
    for (var recorded : RecordedBlock.all()) {
      var decoded = recorded.decoded();
      assertThat(decoded.encoded()).isEqualTo(recorded.rlp());
      assertThat(decoded.transactionsRoot()).isEqualTo(decoded.header().transactionsRoot());
    }
  }

  @Test
  void keepsLegacyTransactionsAsTheyWereSigned() throws MalformedRlpException {
    var legacy = RlpList.of(RlpString.of(7), RlpString.EMPTY).encoded();
    var mixed = new EthereumBlock(block.header(), List.of(legacy, Bytes.fromHex("02c0")));
    assertThat(mixed.transactionList().items())
        .hasExactlyElementsOfTypes(RlpList.class, RlpString.class);
    assertThat(EthereumBlock.decode(mixed.encoded())).isEqualTo(mixed);
  }

  @Test
  void refusesOmmersWithdrawalsAndTransactionsWithoutAType() {
    var header = block.header().rlp();
    var transactions = block.transactionList();
    assertRefused(header, transactions, RlpList.of(header), NONE);
    assertRefused(header, transactions, NONE, RlpList.of(NONE));
    assertRefused(header, transactions, NONE);
    assertRefused(header, RlpList.of(RlpString.EMPTY), NONE, NONE);
    assertRefused(header, RlpList.of(RlpString.of(Bytes.fromHex("80c0"))), NONE, NONE);
  }

  @Test
  void encodesTransactionsOnly() {
    for (var none : List.of("", "80", "c1")) {
      var broken = new EthereumBlock(block.header(), List.of(Bytes.fromHex(none)));
      assertThatIllegalArgumentException().isThrownBy(broken::encoded);
    }
  }

  private static void assertRefused(RlpItem... parts) {
    assertThatExceptionOfType(MalformedRlpException.class)
        .isThrownBy(() -> EthereumBlock.decode(RlpList.of(parts).encoded()));
  }
}
