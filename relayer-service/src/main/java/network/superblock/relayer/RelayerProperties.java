package network.superblock.relayer;

import static java.util.stream.Collectors.toMap;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.PositiveOrZero;
import java.math.BigInteger;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import network.superblock.api.ApiLimits;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.terms.Terms;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * The relayer's settings.
 *
 * @param network the network's base URL
 * @param queue the URL of xt-queue-service, to call it without the console
 * @param sequencers the URL of each sequencer that the relayer calls without the console, by chain
 *     ID. They never get the API key
 * @param apiKey needed if the network's submission is not public
 * @param mailbox the network's mailbox, from which the addresses of the router and Orders follow
 * @param keys private keys in hex; each pays for one xT at a time, on all of {@code chains}. The
 *     last one sends the refunds of on-chain orders
 * @param chains the rollups on which the keys have ether
 * @param feeRecipient gets the fees; it needs no ether, and its key can stay offline
 * @param fees the tokens that the relayer accepts besides ether
 * @param otherTokensFree whether it relays orders in all other tokens free of charge
 * @param maxCost the most wei that the gas and L1 fees of one order may cost, on all rollups
 *     together. It is also the hourly limit of each of a rollup's budgets for refunds
 */
@Validated
@ConfigurationProperties("relayer")
public record RelayerProperties(
    @NotNull URI network,
    @Nullable URI queue,
    @DefaultValue Map<Long, URI> sequencers,
    @Nullable String apiKey,
    @NotNull Address mailbox,
    @NotEmpty List<String> keys,
    @NotEmpty List<@Positive Long> chains,
    @NotNull Address feeRecipient,
    @DefaultValue({}) List<@Valid Fee> fees,
    @DefaultValue("false") boolean otherTokensFree,
    @DefaultValue("1000000000000000") @Positive BigInteger maxCost) {

  public RelayerProperties {
    if (Address.ZERO.equals(feeRecipient)) {
      throw new IllegalArgumentException("fee-recipient cannot be the zero address");
    }
    var accepted = new HashSet<String>();
    for (var fee : fees) {
      var token = "the token %s of chain %d".formatted(fee.token(), fee.chain());
      if (!accepted.add(token)) {
        throw new IllegalArgumentException("fees has " + token + " twice");
      }
    }
  }

  /**
   * The rate at which orders pay for their gas with this token.
   *
   * @param chain the chain ID of the rollup on which the order begins
   * @param token the token's address there
   * @param perEther the fee for gas worth one ether, in the token's smallest unit
   */
  public record Fee(
      @Positive long chain, @NotNull Address token, @NotNull @PositiveOrZero BigInteger perEther) {}

  /** Returns the terms that these settings and the sponsor's state. */
  public Terms terms(SponsorProperties sponsor) {
    return new Terms(
        chains.stream().map(ChainId::new).distinct().toList(),
        feeRecipient,
        fees.stream()
            .collect(toMap(it -> new Terms.Token(new ChainId(it.chain), it.token), Fee::perEther)),
        otherTokensFree,
        new Wei(maxCost),
        new Wei(sponsor.hourlyBudget()),
        ApiLimits.MIN_ORDER_LIFETIME);
  }

  /** Describes the relayer's settings without revealing its private keys or API key. */
  @Override
  public String toString() {
    return "the relayer's settings for " + network;
  }
}
