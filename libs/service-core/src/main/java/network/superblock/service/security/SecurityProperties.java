package network.superblock.service.security;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.PositiveOrZero;
import java.nio.file.Path;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Says who may write over HTTP.
 *
 * @param profile {@code network}, or {@code devnet}, where no keys are needed and anybody who
 *     reaches the service may do everything
 * @param keysFile the hashes of the API keys; needed in a network
 * @param reload how often the file is polled
 * @param publicSubmission whether xTs are accepted without a key
 * @param limit how often a caller may write
 */
@Validated
@ConfigurationProperties("superblock.security")
public record SecurityProperties(
    @DefaultValue("network") Profile profile,
    @Nullable Path keysFile,
    @DefaultValue("5s") @DurationMin(nanos = 1) Duration reload,
    @DefaultValue("false") boolean publicSubmission,
    @DefaultValue @Valid Limit limit) {

  /** Only a devnet may run without API keys. */
  public enum Profile {
    NETWORK,
    DEVNET
  }

  /**
   * The rate limits for all HTTP requests except GET, HEAD and OPTIONS.
   *
   * @param perAddress the requests allowed per period from one IP address (IPv6: one /64) without a
   *     valid API key
   * @param perKey the requests allowed per period with one API key
   * @param period the time over which requests are counted
   * @param callers the maximum number of tracked callers; the least recently seen is evicted
   * @param trustedProxies how many proxies in front of the service add to X-Forwarded-For
   */
  public record Limit(
      @DefaultValue("1000") @Positive int perAddress,
      @DefaultValue("10000") @Positive int perKey,
      @DefaultValue("10s") @DurationMin(nanos = 1) Duration period,
      @DefaultValue("10000") @Positive int callers,
      @DefaultValue("0") @PositiveOrZero int trustedProxies) {}

  public SecurityProperties {
    keysFile = keysFile == null || keysFile.toString().isBlank() ? null : keysFile;

    if (profile == Profile.NETWORK && keysFile == null) {
      throw new IllegalArgumentException(
          "superblock.security.keys-file is missing: name a file with the hashes of the API keys"
              + " (`superblock keys api` makes a key and its line). Only a devnet does without"
              + " keys, and says so: superblock.security.profile=devnet");
    }
  }
}
