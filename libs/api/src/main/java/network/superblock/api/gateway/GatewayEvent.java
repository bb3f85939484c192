package network.superblock.api.gateway;

import com.fasterxml.jackson.annotation.JsonInclude;
import network.superblock.ethereum.ChainId;
import org.jspecify.annotations.Nullable;

/**
 * An event on a rollup's gossip network for preconfirmations.
 *
 * @param commitment the signed preconfirmation; only in the events {@code CommitmentAccepted} and
 *     {@code CommitmentPending}
 * @param detail the event in words, for people
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GatewayEvent(ChainId chainId, @Nullable CommitmentView commitment, String detail) {}
