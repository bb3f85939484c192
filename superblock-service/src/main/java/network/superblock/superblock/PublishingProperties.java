package network.superblock.superblock;

import jakarta.validation.Valid;
import java.nio.file.Path;
import java.time.Duration;
import network.superblock.ethereum.signature.Signer;
import network.superblock.service.settings.AccountKey;
import network.superblock.service.settings.SignerProperties;
import network.superblock.superblock.domain.FeeRules;
import network.superblock.superblock.domain.PublishingRules;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * How superblocks are published to L1.
 *
 * @param key the private key in hex of the L1 account that may publish, from the environment alone;
 *     else {@code keyFile}. No other process may send from that account
 * @param keyFile a file that holds it
 * @param signer an outside signer that holds it
 * @param poll how often L1 is looked at
 * @param maxBatch how many waiting superblocks go into one transaction
 * @param replaceAfter after how many L1 blocks a transaction gets a higher fee
 * @param bumpPercent how much higher; nodes refuse less than 10
 * @param maxFeeGwei never more for a unit of gas, in gwei
 * @param maxPriorityFeeGwei the most of it for the block's producer, in gwei. A replacement may
 *     pass it by one bump if the base fee has overtaken the offer
 * @param maxGas never more gas for one superblock; each of its heads takes about 17,000
 * @param gasBufferPercent how much more gas than estimated is allowed
 * @param retention how long a superblock can be gone back to after it became final; no shorter than
 *     settlement may roll back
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
    @DefaultValue("10000000") long maxGas,
    @DefaultValue("25") int gasBufferPercent,
    @DefaultValue("7d") @DurationMin(nanos = 1) Duration retention) {

  private static final long GWEI = 1_000_000_000;

  public PublishingProperties {

    var _ = rules(maxBatch, replaceAfter, bumpPercent, maxFeeGwei, maxPriorityFeeGwei);
    var _ = new GasRules(maxGas, gasBufferPercent);
  }

  PublishingRules rules() {
    return rules(maxBatch, replaceAfter, bumpPercent, maxFeeGwei, maxPriorityFeeGwei);
  }

  GasRules gas() {
    return new GasRules(maxGas, gasBufferPercent);
  }

  /**
   * Returns the account that publishes.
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
