package network.superblock.api.block;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.SortedMap;
import network.superblock.api.ApiJson;
import network.superblock.api.network.HealthReport;
import network.superblock.ethereum.ChainId;

/**
 * The health of the client with which the block store verifies one rollup's blocks.
 *
 * @param required whether the registry demands a client
 * @param reason why no block is accepted, and what to do; empty if nothing is wrong
 */
public record VerifyingClientReport(boolean required, State state, String reason) {

  /** The health check {@code verifyingClients} holds these reports in this detail, by rollup. */
  public static final String DETAIL = "rollups";

  /** Only the leader asks its clients, so those of another replica stay {@code UNASKED}. */
  public enum State {
    NOT_CONFIGURED,
    UNASKED,
    WORKING,
    FAILING
  }

  private record Details(
      @JsonProperty(DETAIL) @JsonSetter(nulls = Nulls.AS_EMPTY)
          SortedMap<ChainId, VerifyingClientReport> rollups) {}

  /**
   * Reads the reports of that health check.
   *
   * @throws tools.jackson.core.JacksonException if one is malformed
   */
  public static SortedMap<ChainId, VerifyingClientReport> allIn(HealthReport health) {
    return ApiJson.MAPPER.convertValue(health.details(), Details.class).rollups();
  }
}
