package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BiFunction;
import network.superblock.contracts.node.MinedTransaction;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.message.XtRequest;
import tools.jackson.databind.JsonNode;

/** Compares the results that the queue gives with the receipts of the rollups' own clients. */
public final class Results {

  private Results() {}

  /** {@code receipts} asks a rollup for the receipt of a signed transaction. */
  public static void assertMatchReceipts(
      JsonNode results, XtRequest xt, BiFunction<ChainId, Bytes, MinedTransaction> receipts) {
    assertThat(results.valueStream().map(Results::chainOf)).containsExactlyElementsOf(xt.chains());
    for (var leg : results) {
      var signed = xt.transactionsOn(chainOf(leg));
      assertThat(leg.get("transactions").size()).isEqualTo(signed.size());
      for (var i = 0; i < signed.size(); i++) {
        assertMatches(leg.get("transactions").get(i), receipts.apply(chainOf(leg), signed.get(i)));
      }
    }
  }

  private static void assertMatches(JsonNode result, MinedTransaction receipt) {
    assertThat(receipt.succeeded()).isTrue();
    assertThat(result.get("status").asString()).isEqualTo("success");
    assertThat(result.get("hash").asString()).isEqualTo(receipt.hash().toString());
    assertThat(result.get("gasUsed").asLong()).isEqualTo(receipt.gasUsed());
    assertThat(result.get("logsCut").asBoolean()).isFalse();
    assertThat(logsOf(result)).isEqualTo(receipt.logs());
  }

  private static List<ContractLog> logsOf(JsonNode result) {
    return result
        .get("logs")
        .valueStream()
        .map(log ->
            new ContractLog(
                Address.fromHex(log.get("address").asString()),
                log.get("topics").valueStream().map(it -> Hash32.fromHex(it.asString())).toList(),
                Bytes.fromHex(log.get("data").asString())))
        .toList();
  }

  private static ChainId chainOf(JsonNode leg) {
    return new ChainId(leg.get("chainId").asLong());
  }
}
