package network.superblock.xtqueue.xt;

import java.util.List;
import network.superblock.api.ProtocolJson;
import network.superblock.api.xt.LegReport;
import network.superblock.api.xt.LegReport.LogReport;
import network.superblock.api.xt.LegReport.TransactionReport;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.message.block.LegResult;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Writes and reads the results of legs, which the tables hold in the API's JSON. */
public final class LegReports {

  private static final JsonMapper JSON = JsonMapper.builder().addModule(new ProtocolJson()).build();

  private LegReports() {}

  /** Writes one leg as a JSON object. */
  public static String toJson(ChainId chain, LegResult leg) {
    return JSON.writeValueAsString(
        new LegReport(chain, leg.transactions().stream().map(LegReports::report).toList()));
  }

  private static TransactionReport report(LegResult.TransactionResult result) {
    return new TransactionReport(
        result.hash(), "success", result.gasUsed(), of(result.logs()), result.logsCut());
  }

  /** Converts logs to the API's form. */
  public static List<LogReport> of(List<ContractLog> logs) {
    return logs.stream()
        .map(log -> new LogReport(log.contract(), log.topics(), log.data()))
        .toList();
  }

  /** Reads a JSON array of legs. */
  public static @Nullable List<LegReport> fromJson(@Nullable String json) {
    return json == null ? null : List.of(JSON.readValue(json, LegReport[].class));
  }
}
