package network.superblock.blockstore;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The block store's settings.
 *
 * @param retention how long a block is kept after its superblock became final on L1; 0 keeps all
 *     blocks. A sequencer that was away for longer must get its older blocks elsewhere
 * @param clockTolerance how long before its timestamp a block may be sent. A candidate block is
 *     sent up to a block time before, so no rollup may have a longer one
 * @param verifyingClients the second execution client of each rollup that has one, by chain id
 */
@ConfigurationProperties("block-store")
public record BlockStoreProperties(
    @DefaultValue("7d") Duration retention,
    @DefaultValue("30s") Duration clockTolerance,
    @DefaultValue Map<Long, VerifyingClientProperties> verifyingClients) {

  public BlockStoreProperties {
    if (retention.isNegative())
      throw new IllegalArgumentException("retention must be positive, or 0 to keep all blocks");
    if (clockTolerance.isNegative())
      throw new IllegalArgumentException("clock-tolerance must not be negative");
    verifyingClients = Collections.unmodifiableSortedMap(new TreeMap<>(verifyingClients));
  }

  /**
   * An execution client that nobody else drives: no sequencer, and no beacon node.
   *
   * @param engine its Engine API
   * @param jwtSecretFile the secret that the Engine API asks for
   * @param timeout how long it may take for an answer
   */
  public record VerifyingClientProperties(
      URI engine, Path jwtSecretFile, @DefaultValue("5s") Duration timeout) {

    public VerifyingClientProperties {
      if (engine == null || jwtSecretFile == null)
        throw new IllegalArgumentException(
            "a verifying client needs engine and jwt-secret-file, in"
                + " block-store.verifying-clients");
      if (!timeout.isPositive()) throw new IllegalArgumentException("timeout must be positive");
    }

    @Override
    public String toString() {
      return "VerifyingClientProperties[...]";
    }
  }
}
