package network.superblock.sequencer;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.PositiveOrZero;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.sequencer.domain.standalone.BlockClock;
import network.superblock.sequencer.proxy.OpStackProperties;
import network.superblock.service.settings.AccountKey;
import network.superblock.service.settings.SignerProperties;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * A sequencer's settings. The service's identity determines the rollup.
 *
 * @param node the execution client's JSON-RPC over HTTP; may hold a secret and is never logged.
 *     geth needs {@code --http.api eth,debug,txpool,testing}
 * @param engine its Engine API; without it the client is an anvil
 * @param jwtSecretFile the file with the Engine API's JWT secret
 * @param mailbox the mailbox contract's address
 * @param dataDir a directory on a persistent disk, for recent blocks and an OP rollup's mode
 * @param coordinatorKey the private key of the mailbox's coordinator in hex, from the environment
 *     alone; else {@code coordinatorKeyFile}
 * @param coordinatorKeyFile a file that contains the coordinator's key
 * @param coordinatorSigner a remote signer that holds the coordinator's key
 * @param blockTime how often the rollup makes a block, in whole seconds
 * @param feeRecipient the account that receives the tips; the coordinator by default
 * @param requireTips whether a leg's tips must cover what the coordinator pays for it; if not,
 *     anybody can drain the coordinator
 * @param minTip the lowest tip of a leg's transactions, in wei per gas. Legs run first in a block
 * @param blockShare the percentage of a block's gas that all xTs together may use
 * @param pairsOnly whether to refuse xTs of more than two rollups. An OP Stack rollup that has
 *     voted on such an xT makes no block until the publisher responds
 * @param nodeTimeout the timeout for requests to the execution client
 * @param publisher the network's URL, which the sequencer calls on behalf of wallets
 * @param secondClient executes users' calls and simulations in place of {@code node}
 * @param extraMethods more methods of the client that users may call, such as {@code txpool_status}
 * @param opStack makes the sequencer a proxy between op-node and {@code engine}
 */
@Validated
@ConfigurationProperties("superblock.sequencer")
public record SequencerProperties(
    @NotNull URI node,
    @Nullable URI engine,
    @Nullable Path jwtSecretFile,
    @NotNull Address mailbox,
    @NotNull Path dataDir,
    @Nullable String coordinatorKey,
    @Nullable Path coordinatorKeyFile,
    @Valid @Nullable SignerProperties coordinatorSigner,
    @DefaultValue("1s") Duration blockTime,
    @Nullable Address feeRecipient,
    @DefaultValue("true") boolean requireTips,
    @DefaultValue("0") @PositiveOrZero long minTip,
    @DefaultValue("50") @Min(1) @Max(100) int blockShare,
    @DefaultValue("false") boolean pairsOnly,
    @DefaultValue("5s") @DurationMin(nanos = 1) Duration nodeTimeout,
    @NotNull URI publisher,
    @Valid @Nullable SecondClientProperties secondClient,
    @DefaultValue Set<String> extraMethods,
    @Nullable OpStackProperties opStack) {

  /**
   * A second geth of the rollup. The sequencer copies each block to it.
   *
   * @param node its JSON-RPC over HTTP
   * @param engine its Engine API
   * @param jwtSecretFile the secret for that API, unless it is the first client's
   */
  public record SecondClientProperties(
      @NotNull URI node, @NotNull URI engine, @Nullable Path jwtSecretFile) {}

  public SequencerProperties {
    if (secondClient != null && (engine == null || engine.equals(secondClient.engine()))) {
      throw new IllegalArgumentException(
          "superblock.sequencer.second-client needs two different clients with an Engine API");
    }
    if ((engine == null) != (jwtSecretFile == null)) {
      throw new IllegalArgumentException(
          "superblock.sequencer.engine and jwt-secret-file belong together");
    }
    if (opStack != null && engine == null) {
      throw new IllegalArgumentException(
          "superblock.sequencer.engine is missing: op-stack needs the client's Engine API");
    }
    var _ = new BlockClock(blockTime, mailbox);
  }

  /** Returns the configured tip and gas rules for legs, ignoring op-batcher's throttling. */
  LegPolicy policy() {
    return new LegPolicy(
        requireTips, Wei.of(minTip), blockShare, LegPolicy.Throttle.NONE, pairsOnly);
  }

  BlockClock blockClock(Address coordinator) {
    return new BlockClock(blockTime, feeRecipient == null ? coordinator : feeRecipient);
  }

  /**
   * Returns the key that signs the coordinator's transactions.
   *
   * @throws IllegalArgumentException if it is not a private key or cannot be read
   */
  public Signer coordinator() {
    return AccountKey.of(
        "superblock.sequencer.coordinator-", coordinatorKey, coordinatorKeyFile, coordinatorSigner);
  }

  @Override
  public String toString() {
    return "SequencerProperties[mailbox " + mailbox + "]";
  }
}
