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
 * @param contracts the network's contracts on this rollup; absent if the registry does not know the
 *     rollup
 * @param calls all of the leg's transactions once the xT has committed, only the failed one if it
 *     was aborted, and none otherwise
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LegCalls(
    ChainId chainId, @Nullable ContractAddresses contracts, List<LegCall> calls) {

  /**
   * A summary of one transaction of a leg, without its call arguments.
   *
   * @param index its position in the leg, from 0
   * @param from the account that signed it
   * @param to the account that it calls; absent if it creates a contract
   * @param selector the first four bytes of its calldata; absent if the calldata is shorter, or the
   *     transaction creates a contract
   * @param value the ether that it sends, in wei; absent unless the xT has committed
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record LegCall(
      int index,
      Hash32 hash,
      Address from,
      @Nullable Address to,
      @Nullable Bytes selector,
      @Nullable Wei value) {}

  /**
   * The network's contracts on one rollup.
   *
   * @param mailbox carries the messages between the legs of an xT
   * @param router makes and serves calls between rollups
   * @param adapter the ERC-7786 gateway on top of the router
   * @param orders executes users' orders. It is the version that the xT's public calls address, or
   *     else the newest
   * @param bridge moves tokens between rollups. It has the same version as {@code orders}
   * @param versions every version of these two contracts, oldest first, whether or not the rollup
   *     has deployed it
   */
  public record ContractAddresses(
      Address mailbox,
      Address router,
      Address adapter,
      Address orders,
      Address bridge,
      List<ContractVersion> versions) {}

  /**
   * One version of the contracts for orders and tokens.
   *
   * @param version its number, from 1
   * @param orders executes users' orders
   * @param bridge moves tokens between rollups
   */
  public record ContractVersion(int version, Address orders, Address bridge) {}
}
