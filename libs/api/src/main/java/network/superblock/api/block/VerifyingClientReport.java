package network.superblock.api.block;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.SortedMap;
import network.superblock.api.ApiJson;
import network.superblock.api.network.HealthReport;
import network.superblock.ethereum.ChainId;

/**
 * The health of the execution client with which the block store re-executes one rollup's blocks.
 *
 * @param required whether the registry demands a client
 * @param reason why no block is accepted, and what to do; empty if nothing is wrong
 */
public record VerifyingClientReport(boolean required, State state, String reason) {

  /** The JSON key of the per-rollup reports in the {@code verifyingClients} health check. */
  public static final String DETAIL = "rollups";

  /**
   * The state of an execution client that re-executes a rollup's blocks. Standby replicas of the
   * block store report {@code NOT_CALLED}.
   */
  public enum State {
    NOT_CONFIGURED,
    NOT_CALLED,
    WORKING,
    FAILING
  }

  private record Details(
      @JsonProperty(DETAIL) @JsonSetter(nulls = Nulls.AS_EMPTY)
          SortedMap<ChainId, VerifyingClientReport> rollups) {}

  /**
   * Parses the per-rollup reports of the {@code verifyingClients} health check.
   *
   * @throws tools.jackson.core.JacksonException if a report is malformed
   */
  public static SortedMap<ChainId, VerifyingClientReport> allIn(HealthReport health) {
    return ApiJson.MAPPER.convertValue(health.details(), Details.class).rollups();
  }
}
