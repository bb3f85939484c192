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
 * Says for which plain transactions the relayer pays the rest of the xT.
 *
 * @param hourlyBudget the most wei that it signs for on each rollup within any hour, with the L1
 *     fees
 * @param contracts the addresses to which such a transaction may go
 * @param anyContract whether it may go to any address, or create a contract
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
