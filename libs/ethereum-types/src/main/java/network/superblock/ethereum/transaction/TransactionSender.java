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
  private static final int AUTHORIZATIONS_FIELD = 9;

  private static final BigInteger FIRST_PROTECTED = BigInteger.valueOf(35);

  private TransactionSender() {}

  /** Recovers a raw transaction's sender; empty if the bytes are not a signed transaction. */
  public static Optional<Address> of(Bytes raw) {
    try {
      return sender(raw, fieldsOf(raw, RlpLimits.TRANSACTION));
    } catch (MalformedRlpException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns true if the account has signed this transaction, or one of its EIP-7702 authorizations,
   * for any chain and nonce. Returns false for deposits and malformed transactions.
   */
  public static boolean usesKeyOf(Address account, Bytes raw) {
    var wanted = Optional.of(account);
    try {
      var fields = fieldsOf(raw, RlpLimits.BLOCK);
      if (raw.get(0) == TransactionFields.SET_CODE) {
        for (var entry : fields.list(AUTHORIZATIONS_FIELD).items()) {
          if (typedSigner(TransactionFields.AUTHORIZATION_PREFIX, entry.asList()).equals(wanted)) {
            return true;
          }
        }
      }
      return !Deposit.is(raw) && sender(raw, fields).equals(wanted);
    } catch (MalformedRlpException _) {
      return false;
    }
  }

  private static boolean isTyped(Bytes raw) {
    return !raw.isEmpty() && raw.get(0) >= 0;
  }

  private static RlpList fieldsOf(Bytes raw, RlpLimits limits) throws MalformedRlpException {
    return RlpDecoder.decode(isTyped(raw) ? raw.slice(1, raw.size()) : raw, limits).asList();
  }

  private static Optional<Address> sender(Bytes raw, RlpList fields) throws MalformedRlpException {
    if (isTyped(raw)) {
      return typedSigner(raw.slice(0, 1), fields);
    }
    var signed = new ArrayList<>(unsigned(fields));
    var v = fields.string(signed.size()).toUint256();
    // With EIP-155, v = 35 + 2 * chain id + y parity, and the signed data includes the chain id.
    var isProtected = v.compareTo(FIRST_PROTECTED) >= 0;
    if (isProtected) {
      var chain = v.subtract(FIRST_PROTECTED).shiftRight(1);
      signed.addAll(List.of(RlpString.of(chain), RlpString.EMPTY, RlpString.EMPTY));
    }
    return signer(fields, !v.testBit(0), RlpList.of(signed).hash());
  }

  private static Optional<Address> typedSigner(Bytes type, RlpList fields)
      throws MalformedRlpException {
    var signed = unsigned(fields);
    var oddY = fields.string(signed.size()).toUint256().testBit(0);
    return signer(fields, oddY, Keccak256.hash(type.concat(RlpList.of(signed).encoded())));
  }

  private static List<RlpItem> unsigned(RlpList fields) throws MalformedRlpException {
    if (fields.size() < SIGNATURE_FIELDS) {
      throw new MalformedRlpException("the signature is missing");
    }
    return fields.items().subList(0, fields.size() - SIGNATURE_FIELDS);
  }

  private static Optional<Address> signer(RlpList fields, boolean oddY, Hash32 digest)
      throws MalformedRlpException {
    var r = TransactionDecoder.word(fields.string(fields.size() - 2).toUint256());
    var s = TransactionDecoder.word(fields.string(fields.size() - 1).toUint256());
    return Signature.ofParts(r.concat(s).toArray(), oddY).signerOf(digest);
  }
}
