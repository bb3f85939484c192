package network.superblock.relayer.domain.terms;

import java.math.BigInteger;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;

/**
 * The fee that an order offers for its xT.
 *
 * @param chain the rollup on which the order begins
 * @param relayer the account that gets the fee
 * @param isFromProceeds whether the fee is part of the order's output, so that it needs no input
 */
public record FeeOffer(
    ChainId chain,
    Address token,
    BigInteger amount,
    Address relayer,
    Instant deadline,
    boolean isFromProceeds) {}
