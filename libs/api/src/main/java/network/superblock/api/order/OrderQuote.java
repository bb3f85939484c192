package network.superblock.api.order;

import java.math.BigInteger;
import network.superblock.ethereum.Bytes;

/**
 * What an order would do and cost on the rollups' newest blocks. It is no promise.
 *
 * @param fee the fee to sign, in the token's smallest unit; it lets gas become dearer by a quarter
 * @param leastFee the same without that margin
 * @param returnData what the app has returned
 */
public record OrderQuote(BigInteger fee, BigInteger leastFee, Bytes returnData) {}
