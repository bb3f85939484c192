package network.superblock.relayer;

import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.PositiveOrZero;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.contracts.AppContracts;
import network.superblock.ethereum.Address;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Configures which transactions the relayer sponsors.
 *
 * @param hourlyBudget the most wei that sponsored xTs may cost on each rollup in any hour,
 *     including L1 fees
 * @param contracts the addresses that a sponsored transaction may call. The address of one version
 *     of the token bridge stands for all versions
 * @param anyContract whether a sponsored transaction may call any address, or create a contract
 * @param maxRemoteGas the most gas that the relayer pays for on the other rollups of one
 *     transaction, as a sum of gas limits; no bound but the protocol's if absent
 */
@Validated
@ConfigurationProperties("relayer.sponsor")
public record SponsorProperties(
    @DefaultValue("0") @PositiveOrZero BigInteger hourlyBudget,
    @DefaultValue({}) List<Address> contracts,
    @DefaultValue("false") boolean anyContract,
    @Nullable @Positive Long maxRemoteGas) {

  public boolean covers(Optional<Address> to, Address mailbox) {
    return hourlyBudget.signum() > 0
        && (anyContract || to.filter(it -> isListed(it, mailbox)).isPresent());
  }

  private boolean isListed(Address contract, Address mailbox) {
    var bridges = AppContracts.all(mailbox).stream().map(AppContracts::bridge).toList();
    return contracts.contains(contract)
        || (bridges.contains(contract) && bridges.stream().anyMatch(contracts::contains));
  }
}
