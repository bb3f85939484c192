package network.superblock.api.gateway;

import java.math.BigInteger;
import network.superblock.ethereum.ChainId;

/** A chain's highest preconfirmed block, and whether the gateway has caught up with it. */
public record HeadView(
    ChainId chainId, BigInteger blockNumber, BigInteger submissionWindowEnd, String status) {}
