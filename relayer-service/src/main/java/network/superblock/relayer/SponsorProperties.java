package network.superblock.relayer;

import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.PositiveOrZero;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Configures which transactions the relayer sponsors.
 *
 * @param hourlyBudget the most wei that the relayer commits per rollup in any hour, including L1
 *     fees
 * @param contracts the addresses that a sponsored transaction may call
 * @param anyContract whether a sponsored transaction may call any address, or create a contract
 */
@Validated
@ConfigurationProperties("relayer.sponsor")
public record SponsorProperties(
    @DefaultValue("0") @PositiveOrZero BigInteger hourlyBudget,
    @DefaultValue({}) List<@Pattern(regexp = RelayerProperties.ADDRESS) String> contracts,
    @DefaultValue("false") boolean anyContract) {

  boolean covers(Optional<Address> to) {
    return hourlyBudget.signum() > 0
        && (anyContract
            || to.filter(contracts.stream().map(Address::fromHex).toList()::contains).isPresent());
  }
}
