package network.superblock.blockstore;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.service.settings.RetentionPeriod;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * The block store's settings.
 *
 * @param retention how long a block is kept after its superblock became final on L1, and how long
 *     the backup of the slot topic lasts; 0 keeps all blocks. A sequencer that was down for longer
 *     must get its older blocks elsewhere
 * @param clockTolerance how long before its timestamp a block may be sent. Must be at least the
 *     longest block time, because a candidate block is sent up to one block time early
 * @param verifyingClients the execution clients that re-execute each rollup's blocks, by chain id
 * @param trustedNodes the JSON-RPC URLs of nodes that report each OP rollup's finalized block, by
 *     chain id. For a rollup without such a node, the sequencer's report is trusted
 */
@Validated
@ConfigurationProperties("block-store")
public record BlockStoreProperties(
    @DefaultValue("7d") @DurationMin(nanos = 0) @RetentionPeriod(zeroKeepsAll = true)
        Duration retention,
    @DefaultValue("30s") @DurationMin(nanos = 0) Duration clockTolerance,
    @DefaultValue Map<Long, @Valid VerifyingClientProperties> verifyingClients,
    @DefaultValue Map<Long, URI> trustedNodes) {

  public BlockStoreProperties {
    verifyingClients = Collections.unmodifiableSortedMap(new TreeMap<>(verifyingClients));
    trustedNodes = Collections.unmodifiableSortedMap(new TreeMap<>(trustedNodes));
  }

  /**
   * An execution client driven only by the block store, not by a sequencer or beacon node.
   *
   * @param engine the URL of its Engine API
   * @param jwtSecretFile the file with the Engine API's JWT secret
   * @param timeout how long to wait for a response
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
