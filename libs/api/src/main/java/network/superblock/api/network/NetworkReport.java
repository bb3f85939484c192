package network.superblock.api.network;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import network.superblock.ethereum.ChainId;
import org.jspecify.annotations.Nullable;

/**
 * The services that a network exposes under its base URL.
 *
 * @param name the network's name, for people
 * @param relayer whether it has a relayer, which {@code services} does not list
 * @param demos whether it signs demo xTs, as a devnet does
 * @param explorers the URLs of the rollups' own block explorers, by chain ID, for those that have
 *     one
 */
public record NetworkReport(
    String name,
    List<ServiceReport> services,
    boolean relayer,
    boolean demos,
    Map<Long, URI> explorers) {

  /**
   * One service. The network offers its whole API below {@code /services/<name>}.
   *
   * @param kind which API it serves
   * @param name names it in paths and in the network's events
   * @param chainId the rollup of a sequencer; absent for other services
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record ServiceReport(Kind kind, String name, @Nullable ChainId chainId) {}

  /** The type of a service behind the console, which determines its API. */
  public enum Kind {
    SLOTS,
    XTS,
    BLOCKS,
    SUPERBLOCKS,
    SEQUENCER,
    GATEWAY,
    RELAYER
  }

  /** Returns the rollups whose JSON-RPC the network offers, in the order of their chain IDs. */
  public List<ChainId> rollups() {
    return services.stream().map(ServiceReport::chainId).filter(Objects::nonNull).sorted().toList();
  }
}
