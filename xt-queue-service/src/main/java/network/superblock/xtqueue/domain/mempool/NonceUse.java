package network.superblock.xtqueue.domain.mempool;

import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.queue.Account;

/**
 * The nonce and fees of one transaction of an xT.
 *
 * @param tip the maximum priority fee per gas
 * @param feeCap the maximum fee per gas
 * @param gasCost the maximum gas and L1 fees, which the execution client requires as balance
 */
public record NonceUse(Account account, long nonce, Wei tip, Wei feeCap, Wei gasCost) {

  public static NonceUse of(ChainId chain, SignedTransaction signed, L1Fees l1Fees) {
    var body = signed.body();
    return new NonceUse(
        new Account(chain, signed.sender()),
        body.nonce(),
        body.highestTip(),
        body.feeCap(),
        body.feeCap().times(body.gasLimit()).plus(l1Fees.atMost(signed)));
  }
}
