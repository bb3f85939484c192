package network.superblock.api.gateway;

import java.math.BigInteger;
import network.superblock.ethereum.ChainId;

/**
 * The head of a chain as the gateway knows it, and whether the gateway has caught up.
 *
 * @param blockNumber the highest preconfirmed block of the latest slot, or the confirmed tip if
 *     that is higher; 0 if none is known
 * @param submissionWindowEnd when the latest slot ends, in Unix seconds; 0 if none is known
 * @param status how far the gateway has caught up, for people, such as {@code live at block 7}
 */
public record HeadView(
    ChainId chainId, BigInteger blockNumber, BigInteger submissionWindowEnd, String status) {}
