package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BiFunction;
import network.superblock.api.xt.LegReport;
import network.superblock.contracts.node.MinedTransaction;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.message.XtRequest;
import org.jspecify.annotations.Nullable;

/** Compares the results that the queue gives with the receipts of the rollups' own clients. */
public final class Results {

  private Results() {}

  /** {@code receipts} asks a rollup for the receipt of a signed transaction. */
  public static void assertMatchReceipts(
      @Nullable List<LegReport> results,
      XtRequest xt,
      BiFunction<ChainId, Bytes, MinedTransaction> receipts) {
    assertThat(results)
        .isNotNull()
        .extracting(LegReport::chainId)
        .containsExactlyElementsOf(xt.chains());
    for (var leg : requireNonNull(results)) {
      var signed = xt.transactionsOn(leg.chainId());
      assertThat(leg.transactions().size()).isEqualTo(signed.size());
      for (var i = 0; i < signed.size(); i++) {
        assertMatches(leg.transactions().get(i), receipts.apply(leg.chainId(), signed.get(i)));
      }
    }
  }

  private static void assertMatches(LegReport.TransactionReport result, MinedTransaction receipt) {
    assertThat(receipt.succeeded()).isTrue();
    assertThat(result.status()).isEqualTo("success");
    assertThat(result.hash()).isEqualTo(receipt.hash());
    assertThat(result.gasUsed()).isEqualTo(receipt.gasUsed());
    assertThat(result.logsCut()).isFalse();
    assertThat(logsOf(result)).isEqualTo(receipt.logs());
  }

  private static List<ContractLog> logsOf(LegReport.TransactionReport result) {
    return result.logs().stream()
        .map(log -> new ContractLog(log.address(), log.topics(), log.data()))
        .toList();
  }
}
