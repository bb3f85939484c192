package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BiFunction;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;
import tools.jackson.databind.JsonNode;

/** Compares the results that the queue gives with the receipts of the rollups' own clients. */
public final class Results {

  private Results() {}

  /** {@code receipts} asks a rollup for the receipt of a signed transaction. */
  public static void assertMatchReceipts(
      JsonNode results, XtRequest xt, BiFunction<ChainId, Bytes, JsonNode> receipts) {
    assertThat(results.valueStream().map(Results::chainOf)).containsExactlyElementsOf(xt.chains());
    for (var leg : results) {
      var signed = xt.transactionsOn(chainOf(leg));
      assertThat(leg.get("transactions").size()).isEqualTo(signed.size());
      for (var i = 0; i < signed.size(); i++) {
        assertMatches(leg.get("transactions").get(i), receipts.apply(chainOf(leg), signed.get(i)));
      }
    }
  }

  private static void assertMatches(JsonNode result, JsonNode receipt) {
    assertThat(receipt.path("status").asString("")).isEqualTo("0x1");
    assertThat(result.get("status").asString()).isEqualTo("success");
    assertThat(result.get("hash")).isEqualTo(receipt.get("transactionHash"));
    assertThat(result.get("gasUsed").asBigInteger())
        .isEqualTo(RollupView.quantity(receipt.get("gasUsed")));
    assertThat(result.get("logsCut").asBoolean()).isFalse();
    assertThat(logsOf(result)).isEqualTo(logsOf(receipt));
  }

  private static List<List<JsonNode>> logsOf(JsonNode receipt) {
    return receipt
        .get("logs")
        .valueStream()
        .map(log -> List.of(log.get("address"), log.get("topics"), log.get("data")))
        .toList();
  }

  private static ChainId chainOf(JsonNode leg) {
    return new ChainId(leg.get("chainId").asLong());
  }
}
