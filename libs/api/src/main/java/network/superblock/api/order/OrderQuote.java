package network.superblock.api.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigInteger;
import network.superblock.api.xt.XtQuote;
import network.superblock.ethereum.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A non-binding estimate of an order's result and fee, at the rollups' latest blocks.
 *
 * @param fee the fee to sign, in the token's smallest unit; includes a 25% margin for rising gas
 *     prices
 * @param leastFee the same without that margin
 * @param returnData the return data of the contract that the order calls
 * @param refundFee the refund fee to state in an on-chain order, in the smallest unit of the token
 *     that it spends; absent for a signed order
 * @param quote lets orders of the same shape skip their simulation; absent if they cannot
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderQuote(
    BigInteger fee,
    BigInteger leastFee,
    Bytes returnData,
    @Nullable BigInteger refundFee,
    @Nullable XtQuote quote) {}
