package network.superblock.xtqueue.domain.mempool;

import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.queue.Account;

/**
 * The nonce that one transaction of an xT uses, and what it offers to pay.
 *
 * @param tip the most that it pays above the base fee, for each gas
 * @param feeCap the most that it pays for each gas
 * @param gasCost the most that its gas and its L1 fees can cost; the client demands this balance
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
