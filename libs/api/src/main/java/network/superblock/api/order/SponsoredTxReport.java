package network.superblock.api.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import org.jspecify.annotations.Nullable;

/**
 * The status of a transaction that the relayer took from a wallet, to run it in a sponsored xT.
 *
 * @param hash the transaction's hash
 * @param held whether the relayer still holds it; otherwise a block or the mempool has it, or it
 *     was replaced
 * @param xtId its last xT; absent if it had none
 * @param reason why the last attempt to run it in an xT failed, in one sentence; absent if none has
 * @param revertData what a contract has reverted with in that attempt; absent if there is nothing
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SponsoredTxReport(
    Hash32 hash,
    ChainId chainId,
    boolean held,
    @Nullable XtId xtId,
    @Nullable String reason,
    @Nullable Bytes revertData) {}
