package network.superblock.clients.l1;

import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.PositiveOrZero;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import network.superblock.ethereum.Address;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Names the L1 endpoints and the network's contracts.
 *
 * @param url the JSON-RPC endpoints over HTTP, separated by commas, the preferred one first; they
 *     may hold secrets and are never logged
 * @param chainId L1's chain id; if it is set, a service does not work with a node of another chain
 * @param registry the address of RollupRegistry
 * @param settlement the address of SuperblockSettlement; for the services that use it
 * @param deployedAt the L1 block from which the settlement contract's events are read
 * @param poll how often the service looks for new final blocks
 * @param timeout the timeout of one call
 * @param logRange how many blocks one query of events spans at most; a refused query is halved
 */
@Validated
@ConfigurationProperties("superblock.l1")
public record L1Properties(
    @DefaultValue @NotEmpty List<URI> url,
    @Nullable Long chainId,
    @NotNull Address registry,
    @Nullable Address settlement,
    @DefaultValue("0") @PositiveOrZero long deployedAt,
    @DefaultValue("12s") @DurationMin(nanos = 1) Duration poll,
    @DefaultValue("5s") @DurationMin(nanos = 1) Duration timeout,
    @DefaultValue("10000") @Positive long logRange) {

  public L1Properties {
    url = List.copyOf(url);
    if (url.size() > 1 && chainId == null) {
      throw new IllegalArgumentException("superblock.l1.chain-id is needed with several endpoints");
    }
  }

  /**
   * Returns the settlement contract's address.
   *
   * @throws IllegalStateException if it is not configured
   */
  public Address settlementAddress() {
    if (settlement == null) {
      throw new IllegalStateException("superblock.l1.settlement is missing");
    }
    return settlement;
  }

  /** Prints only the hosts of the L1 URLs, because a full URL may contain an API key. */
  @Override
  public String toString() {
    var hosts = url.stream().map(URI::getHost).toList();
    return "L1Properties[" + hosts + ", registry " + registry + "]";
  }
}
