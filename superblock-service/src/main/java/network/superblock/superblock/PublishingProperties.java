package network.superblock.superblock;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Positive;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import network.superblock.ethereum.signature.Signer;
import network.superblock.service.settings.AccountKey;
import network.superblock.service.settings.RetentionPeriod;
import network.superblock.service.settings.SignerProperties;
import network.superblock.superblock.domain.FeeRules;
import network.superblock.superblock.domain.GasRules;
import network.superblock.superblock.domain.PublishingRules;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * How superblocks are published to L1.
 *
 * @param key the publishing L1 account's private key in hex, only from the environment; otherwise
 *     use {@code keyFile}. No other process may send from that account
 * @param keyFile a file that contains the private key
 * @param signer a remote signer that holds the private key
 * @param poll the L1 polling interval
 * @param maxBatch the maximum number of superblocks per transaction
 * @param replaceAfter how many L1 blocks a transaction may be pending before a fee bump
 * @param bumpPercent the size of a fee bump in percent; nodes reject less than 10
 * @param maxFeeGwei the cap on the total fee per gas, in gwei
 * @param maxPriorityFeeGwei the cap on the priority fee, in gwei. A replacement may exceed it by
 *     one more bump each time the base fee has reached the previous max fee
 * @param maxGas a cap on the gas per superblock; without it, only L1's limits apply
 * @param gasBufferPercent the margin added to the gas estimate, in percent
 * @param retention how long a final superblock's rollback data is kept; must cover the settlement
 *     contract's rollback window
 * @param maxVoidXts how many xTs of void superblocks settle again in one slot. They travel in one
 *     Kafka record, which takes 34 to 100 bytes for each
 */
@Validated
@ConfigurationProperties("superblock.publishing")
public record PublishingProperties(
    @Nullable String key,
    @Nullable Path keyFile,
    @Valid @Nullable SignerProperties signer,
    @DefaultValue("1s") @DurationMin(nanos = 1) Duration poll,
    @DefaultValue("32") int maxBatch,
    @DefaultValue("3") int replaceAfter,
    @DefaultValue("20") int bumpPercent,
    @DefaultValue("200") long maxFeeGwei,
    @DefaultValue("10") long maxPriorityFeeGwei,
    @Nullable Long maxGas,
    @DefaultValue("25") int gasBufferPercent,
    @DefaultValue("7d") @DurationMin(nanos = 1) @RetentionPeriod Duration retention,
    @DefaultValue("5000") @Positive @Max(20_000) int maxVoidXts) {

  private static final long GWEI = 1_000_000_000;

  public PublishingProperties {

    var _ = rules(maxBatch, replaceAfter, bumpPercent, maxFeeGwei, maxPriorityFeeGwei);
    var _ = gas(maxGas, gasBufferPercent);
  }

  PublishingRules rules() {
    return rules(maxBatch, replaceAfter, bumpPercent, maxFeeGwei, maxPriorityFeeGwei);
  }

  GasRules gas() {
    return gas(maxGas, gasBufferPercent);
  }

  /**
   * Returns the signer of the L1 account that publishes superblocks.
   *
   * @throws IllegalArgumentException if the key is malformed or cannot be read
   */
  public Signer publisher() {
    return AccountKey.of("superblock.publishing.", key, keyFile, signer);
  }

  @Override
  public String toString() {
    return "PublishingProperties[" + rules() + ", " + gas() + "]";
  }

  private static GasRules gas(@Nullable Long max, int bufferPercent) {
    return new GasRules(Objects.requireNonNullElse(max, Long.MAX_VALUE), bufferPercent);
  }

  private static PublishingRules rules(
      int maxBatch, int replaceAfter, int bumpPercent, long maxFee, long maxPriorityFee) {
    var fees =
        new FeeRules(
            Math.multiplyExact(maxFee, GWEI),
            Math.multiplyExact(maxPriorityFee, GWEI),
            bumpPercent);
    return new PublishingRules(maxBatch, replaceAfter, fees);
  }
}
