package network.superblock.api.xt;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import org.jspecify.annotations.Nullable;

/**
 * The public calls of an xT on one rollup.
 *
 * @param contracts absent if the registry does not know the rollup
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LegCalls(
    ChainId chainId, @Nullable ContractAddresses contracts, List<LegCall> calls) {

  /**
   * One transaction, without its arguments.
   *
   * @param index its place in the leg, from 0
   * @param to absent if it creates a contract
   * @param selector the first four bytes of its data, if it is a call and has as many
   * @param value absent unless the xT has committed
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record LegCall(
      int index,
      Hash32 hash,
      Address from,
      @Nullable Address to,
      @Nullable Bytes selector,
      @Nullable Wei value) {}

  /** The network's contracts on one rollup. */
  public record ContractAddresses(
      Address mailbox, Address router, Address adapter, Address orders, Address bridge) {}
}
