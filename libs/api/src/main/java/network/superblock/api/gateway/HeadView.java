package network.superblock.api.gateway;

import java.math.BigInteger;
import network.superblock.ethereum.ChainId;

/**
 * A rollup's head as the p2p-gateway knows it, and the gateway's sync status.
 *
 * @param blockNumber the highest preconfirmed block of the latest slot, or the highest confirmed
 *     block if that is higher; 0 if none is known
 * @param submissionWindowEnd when the latest slot ends, in Unix seconds; 0 if none is known
 * @param status how far the gateway has caught up, for people, such as {@code live at block 7}
 */
public record HeadView(
    ChainId chainId, BigInteger blockNumber, BigInteger submissionWindowEnd, String status) {}
