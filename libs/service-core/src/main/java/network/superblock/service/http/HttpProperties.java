package network.superblock.service.http;

import java.time.Duration;
import network.superblock.api.ApiLimits;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.annotation.Validated;

/**
 * Limits of the REST surface.
 *
 * @param maxBody the largest request body that is read
 * @param keepAlive how often an idle event stream gets a keep-alive comment, and looks for events
 *     that another replica recorded
 */
@Validated
@ConfigurationProperties("superblock.http")
public record HttpProperties(
    @DefaultValue("1MB") DataSize maxBody,
    @DefaultValue(ApiLimits.KEEP_ALIVE_SECONDS + "s") @DurationMin(nanos = 1) Duration keepAlive) {}
