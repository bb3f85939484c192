package network.superblock.relayer.orders;

import java.time.Instant;
import network.superblock.api.order.SignedOrder;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.OrdersContract.OnchainOrder;
import network.superblock.contracts.OrdersContract.Order;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.relayer.domain.terms.FeeOffer;

/** An order that anybody may execute, because its user has signed it or opened it on chain. */
public sealed interface AuthorizedOrder {

  ChainId chainId();

  Address user();

  Order order();

  /** Returns the version of the contracts that executes the order. */
  AppContracts contracts();

  /** Returns the token in which the order pays the relayer. */
  Address feeToken();

  Instant deadline();

  /** Returns the calldata for {@code Orders} that executes the order. */
  Bytes execution();

  default FeeOffer offer() {
    var order = order();
    return new FeeOffer(
        chainId(), feeToken(), order.fee(), order.relayer(), deadline(), order.paysFromProceeds());
  }

  /** Returns whether the execution also submits a token's own permit. */
  default boolean hasTokenPermit() {
    return this instanceof Signed(var signed, _) && signed.approval() != null;
  }

  /** An order with a Permit2 signature. */
  record Signed(SignedOrder signed, AppContracts contracts) implements AuthorizedOrder {

    @Override
    public ChainId chainId() {
      return signed.chainId();
    }

    @Override
    public Address user() {
      return signed.user();
    }

    @Override
    public Order order() {
      return signed.order();
    }

    @Override
    public Address feeToken() {
      return signed.feeToken();
    }

    @Override
    public Instant deadline() {
      return signed.deadline();
    }

    @Override
    public Bytes execution() {
      return signed.execution();
    }
  }

  /** An order whose input is in escrow. */
  record Opened(ChainId chainId, Address user, OnchainOrder onchain, AppContracts contracts)
      implements AuthorizedOrder {

    @Override
    public Order order() {
      return onchain.order();
    }

    @Override
    public Address feeToken() {
      return order().paysFromProceeds() ? order().receiveToken() : onchain.token();
    }

    @Override
    public Instant deadline() {
      return Instant.ofEpochSecond(onchain.fillDeadline());
    }

    @Override
    public Bytes execution() {
      return OrdersContract.fill(user, onchain);
    }
  }
}
