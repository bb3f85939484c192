package network.superblock.ethereum.transaction;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpDecoder;
import network.superblock.ethereum.rlp.RlpItem;
import network.superblock.ethereum.rlp.RlpLimits;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.signature.Signature;

/**
 * Recovers the sender of a transaction of any type. In every type (EIP-2718) the last three fields
 * are the signature over the others.
 */
public final class TransactionSender {

  private static final int SIGNATURE_FIELDS = 3;

  private static final BigInteger FIRST_PROTECTED = BigInteger.valueOf(35);

  private TransactionSender() {}

  /** Returns the sender; empty if the bytes are no signed transaction. */
  public static Optional<Address> of(Bytes raw) {
    try {
      var typed = !raw.isEmpty() && raw.get(0) >= 0;
      var rlp = typed ? raw.slice(1, raw.size()) : raw;
      var fields = RlpDecoder.decode(rlp, RlpLimits.TRANSACTION).asList();
      var unsigned = fields.size() - SIGNATURE_FIELDS;
      if (unsigned < 0) {
        return Optional.empty();
      }
      var signed = new ArrayList<RlpItem>(fields.items().subList(0, unsigned));
      var v = fields.string(unsigned).toUint256();
      if (typed) {
        var digest = Keccak256.hash(raw.slice(0, 1).concat(RlpList.of(signed).encoded()));
        return signer(fields, v.testBit(0), digest);
      }
      // EIP-155: v = 35 + 2 * chain + parity, and the chain is signed too.
      var isProtected = v.compareTo(FIRST_PROTECTED) >= 0;
      if (isProtected) {
        var chain = v.subtract(FIRST_PROTECTED).shiftRight(1);
        signed.addAll(List.of(RlpString.of(chain), RlpString.EMPTY, RlpString.EMPTY));
      }
      return signer(fields, !v.testBit(0), RlpList.of(signed).hash());
    } catch (MalformedRlpException _) {
      return Optional.empty();
    }
  }

  private static Optional<Address> signer(RlpList fields, boolean oddY, Hash32 digest)
      throws MalformedRlpException {
    var r = TransactionDecoder.word(fields.string(fields.size() - 2).toUint256());
    var s = TransactionDecoder.word(fields.string(fields.size() - 1).toUint256());
    return Signature.ofParts(r.concat(s).toArray(), oddY).signerOf(digest);
  }
}
