package network.superblock.blockstore;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * The block store's settings.
 *
 * @param retention how long a block is kept after its superblock became final on L1; 0 keeps all
 *     blocks. A sequencer that was away for longer must get its older blocks elsewhere
 * @param clockTolerance how long before its timestamp a block may be sent. A candidate block is
 *     sent up to a block time before, so no rollup may have a longer one
 * @param verifyingClients the second execution client of each rollup that has one, by chain id
 * @param trustedNodes the JSON-RPC address of a node of each OP rollup that has one, by chain id.
 *     It says which block the rollup has finalized. Without one the sequencer's word counts
 */
@Validated
@ConfigurationProperties("block-store")
public record BlockStoreProperties(
    @DefaultValue("7d") @DurationMin(nanos = 0) Duration retention,
    @DefaultValue("30s") @DurationMin(nanos = 0) Duration clockTolerance,
    @DefaultValue Map<Long, @Valid VerifyingClientProperties> verifyingClients,
    @DefaultValue Map<Long, URI> trustedNodes) {

  public BlockStoreProperties {
    verifyingClients = Collections.unmodifiableSortedMap(new TreeMap<>(verifyingClients));
    trustedNodes = Collections.unmodifiableSortedMap(new TreeMap<>(trustedNodes));
  }

  /**
   * An execution client that nobody else drives: no sequencer, and no beacon node.
   *
   * @param engine its Engine API
   * @param jwtSecretFile the secret that the Engine API asks for
   * @param timeout how long it may take for an answer
   */
  public record VerifyingClientProperties(
      @NotNull URI engine,
      @NotNull Path jwtSecretFile,
      @DefaultValue("5s") @DurationMin(nanos = 1) Duration timeout) {

    @Override
    public String toString() {
      return "VerifyingClientProperties[...]";
    }
  }
}
