package network.superblock.api.order;

import java.math.BigInteger;
import network.superblock.ethereum.Bytes;

/**
 * A non-binding estimate of an order's result and fee, at the rollups' latest blocks.
 *
 * @param fee the fee to sign, in the token's smallest unit; includes a 25% margin for rising gas
 *     prices
 * @param leastFee the same without that margin
 * @param returnData the return data of the contract that the order calls
 */
public record OrderQuote(BigInteger fee, BigInteger leastFee, Bytes returnData) {}
