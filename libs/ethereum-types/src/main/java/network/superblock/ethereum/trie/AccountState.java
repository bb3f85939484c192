package network.superblock.ethereum.trie;

import java.math.BigInteger;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpDecoder;
import network.superblock.ethereum.rlp.RlpLimits;

/**
 * An account as the state trie holds it.
 *
 * @param balance in wei
 */
public record AccountState(
    BigInteger nonce, BigInteger balance, Hash32 storageRoot, Hash32 codeHash) {

  static AccountState decode(Bytes encoded) throws MalformedRlpException {
    var fields = RlpDecoder.decode(encoded, RlpLimits.TRIE_NODE).asList().sized(4, 4);
    return new AccountState(
        fields.string(0).toUint256(),
        fields.string(1).toUint256(),
        fields.string(2).toHash(),
        fields.string(3).toHash());
  }
}
