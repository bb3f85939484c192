package network.superblock.market;

import java.util.List;
import network.superblock.contracts.ReserveContract;
import network.superblock.contracts.TokenContract;
import network.superblock.ethereum.Address;

/**
 * A reserve on rollup B that sells silver for rollup A's ether, one for one. Both legs of a
 * purchase bridge the silver, so the books recognize them like those of a swap.
 */
final class SilverReserve {

  private final Exchange exchange;
  private final Address etherOfA;
  private final Address reserve;

  /** Adds the reserve's deployment to the batch. Rollup B must have the wrapper of A's ether. */
  SilverReserve(Exchange exchange, Address funder, LocalBatch onB) {
    var silver = exchange.b().own();
    this.exchange = exchange;
    this.etherOfA = exchange.contracts().wrapperOf(exchange.a().chain(), Address.ZERO);
    this.reserve =
        onB.create(MarketCode.reserve(exchange.contracts(), etherOfA, silver, 0, funder));
    onB.call(silver, TokenContract.transfer(reserve, RoutedPool.STOCK), Exchange.CALL_GAS);
  }

  /**
   * Returns a purchase for this much ether.
   *
   * @param account the sender's account on rollup B
   */
  Intent buy(long amount, long minimum, Address account, Address receiver) {
    var purchase = ReserveContract.exchangeAll(reserve, etherOfA, account);
    return exchange.forSilver(Address.ZERO, amount, List.of(purchase), minimum, receiver);
  }
}
