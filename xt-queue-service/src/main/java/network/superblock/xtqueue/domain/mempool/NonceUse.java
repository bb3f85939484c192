package network.superblock.xtqueue.domain.mempool;

import java.util.List;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.queue.Account;

/**
 * A nonce that one transaction of an xT uses, and the transaction's fees.
 *
 * @param tip the maximum priority fee per gas
 * @param feeCap the maximum fee per gas
 * @param gasCost the maximum gas and L1 fees, which the execution client requires as balance
 */
public record NonceUse(Account account, long nonce, Wei tip, Wei feeCap, Wei gasCost) {

  /**
   * Lists the nonces that a transaction uses up. Those of its sender's own EIP-7702 authorizations
   * follow its nonce, and cost nothing more. Another account's authorization reserves no nonce,
   * because anyone can copy it.
   */
  public static List<NonceUse> of(ChainId chain, SignedTransaction signed) {
    var body = signed.body();
    var account = new Account(chain, signed.sender());
    var gasCost = body.feeCap().times(body.gasLimit());
    return signed
        .senderNonces(chain)
        .mapToObj(nonce ->
            new NonceUse(
                account,
                nonce,
                body.highestTip(),
                body.feeCap(),
                nonce == body.nonce() ? gasCost : Wei.ZERO))
        .toList();
  }

  /** Returns this with an L1 fee added to its cost. */
  public NonceUse plus(Wei l1Fee) {
    return new NonceUse(account, nonce, tip, feeCap, gasCost.plus(l1Fee));
  }
}
