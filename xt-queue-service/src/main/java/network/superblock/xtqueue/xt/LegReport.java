package network.superblock.xtqueue.xt;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.message.LegResult;
import network.superblock.service.http.ProtocolJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The results of a committed xT on one rollup, as its user sees them. */
public record LegReport(ChainId chainId, List<TransactionReport> transactions) {

  private static final JsonMapper JSON = JsonMapper.builder().addModule(new ProtocolJson()).build();

  /**
   * The receipt of one transaction.
   *
   * @param status always "success", because an xT with a failed transaction does not commit
   * @param logsCut whether the transaction has more logs than these
   */
  public record TransactionReport(
      Hash32 hash, String status, long gasUsed, List<LogReport> logs, boolean logsCut) {}

  public record LogReport(Address address, List<Hash32> topics, Bytes data) {}

  public static LegReport of(ChainId chain, LegResult leg) {
    return new LegReport(chain, leg.transactions().stream().map(LegReport::report).toList());
  }

  private static TransactionReport report(LegResult.TransactionResult result) {
    var logs =
        result.logs().stream()
            .map(log -> new LogReport(log.contract(), log.topics(), log.data()))
            .toList();
    return new TransactionReport(
        result.hash(), "success", result.gasUsed(), logs, result.logsCut());
  }

  public String toJson() {
    return JSON.writeValueAsString(this);
  }

  /** Reads a JSON array of legs. */
  public static @Nullable List<LegReport> fromJson(@Nullable String json) {
    return json == null ? null : List.of(JSON.readValue(json, LegReport[].class));
  }
}
