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
import network.superblock.ethereum.rlp.RlpItem;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.signature.Signature;
import network.superblock.ethereum.signature.Signer;

/** Reads and writes a transaction's RLP fields. See EIP-155, EIP-2930, EIP-1559 and EIP-7702. */
final class TransactionFields {

  static final int ACCESS_LIST = 1;
  static final int DYNAMIC_FEE = 2;
  static final int BLOB = 3;
  static final int SET_CODE = 4;

  static final Bytes AUTHORIZATION_PREFIX = Bytes.of((byte) 5);
  private static final int WORD = 32;
  private static final int PARITY_BIT = 255;

  private TransactionFields() {}

  /** Returns how many RLP fields precede the signature in a transaction of this type. */
  static int countOf(Transaction.Type type) {
    return switch (type) {
      case LEGACY -> 6;
      case ACCESS_LIST -> 8;
      case DYNAMIC_FEE -> 9;
      case SET_CODE -> 10;
    };
  }

  static Transaction readLegacy(RlpList fields) throws MalformedRlpException {
    var gasPrice = wei(fields, 1);
    return new Transaction(
        Transaction.Type.LEGACY,
        fields.string(0).toLong(),
        fields.string(2).toLong(),
        gasPrice,
        gasPrice,
        recipient(fields.string(3)),
        wei(fields, 4),
        fields.string(5).value(),
        List.of());
  }

  static Transaction readTyped(Transaction.Type type, RlpList fields) throws MalformedRlpException {
    var gas = hasTip(type) ? 4 : 3;
    return new Transaction(
        type,
        fields.string(1).toLong(),
        fields.string(gas).toLong(),
        wei(fields, gas - 1),
        wei(fields, 2),
        recipient(fields.string(gas + 1)),
        wei(fields, gas + 2),
        fields.string(gas + 3).value(),
        accessList(fields.list(gas + 4)),
        type == Transaction.Type.SET_CODE ? authorizations(fields.list(gas + 5)) : List.of());
  }

  private static boolean hasTip(Transaction.Type type) {
    return type == Transaction.Type.DYNAMIC_FEE || type == Transaction.Type.SET_CODE;
  }

  static Authorization authorize(BigInteger chain, Address delegate, long nonce, Signer key) {
    var packed = key.signHashOf(consent(chain, delegate, nonce)).bytes();
    var r = new BigInteger(1, packed.slice(0, WORD).toArray());
    var s = new BigInteger(1, packed.slice(WORD, 2 * WORD).toArray());
    var parity = s.testBit(PARITY_BIT) ? 1 : 0;
    return new Authorization(chain, delegate, nonce, parity, r, s.clearBit(PARITY_BIT));
  }

  /** Recovers the signer of an authorization; empty if a client would reject the signature. */
  static Optional<Address> authorityOf(Authorization it) {
    if (it.yParity() >>> 1 != 0 || it.s().testBit(PARITY_BIT)) {
      return Optional.empty();
    }
    var rs = TransactionDecoder.word(it.r()).concat(TransactionDecoder.word(it.s()));
    return Signature.ofParts(rs.toArray(), it.yParity() == 1)
        .signerOf(Keccak256.hash(consent(it.chain(), it.delegate(), it.nonce())));
  }

  private static Bytes consent(BigInteger chain, Address delegate, long nonce) {
    var content = RlpList.of(RlpString.of(chain), RlpString.of(delegate), RlpString.of(nonce));
    return AUTHORIZATION_PREFIX.concat(content.encoded());
  }

  /** Returns the hash that the sender signs. */
  static Hash32 signingHash(Transaction body, BigInteger chain) {
    return Keccak256.hash(unsigned(body, chain));
  }

  /** Returns the unsigned encoding of a transaction, whose hash the sender signs. */
  static Bytes unsigned(Transaction body, BigInteger chain) {
    var fields = write(body, chain);
    if (body.type() == Transaction.Type.LEGACY) {
      fields.addAll(List.of(RlpString.of(chain), RlpString.EMPTY, RlpString.EMPTY));
    }
    return enveloped(body.type(), RlpList.of(fields));
  }

  /** Returns the EIP-2718 encoding of a signed transaction. */
  static Bytes signed(Transaction body, BigInteger chain, Signature signature) {
    var fields = write(body, chain);
    var packed = signature.bytes();
    var s = new BigInteger(1, packed.slice(WORD, 2 * WORD).toArray());
    var parity = s.testBit(PARITY_BIT) ? BigInteger.ONE : BigInteger.ZERO;
    fields.add(
        RlpString.of(
            body.type() == Transaction.Type.LEGACY
                ? chain.shiftLeft(1).add(BigInteger.valueOf(35)).add(parity)
                : parity));
    fields.add(RlpString.of(new BigInteger(1, packed.slice(0, WORD).toArray())));
    fields.add(RlpString.of(s.clearBit(PARITY_BIT)));
    return enveloped(body.type(), RlpList.of(fields));
  }

  private static List<RlpItem> write(Transaction body, BigInteger chain) {
    var fields = new ArrayList<RlpItem>();
    if (body.type() != Transaction.Type.LEGACY) {
      fields.add(RlpString.of(chain));
    }
    fields.add(RlpString.of(body.nonce()));
    if (hasTip(body.type())) {
      fields.add(RlpString.of(body.tipCap().amount()));
    }
    fields.add(RlpString.of(body.feeCap().amount()));
    fields.add(RlpString.of(body.gasLimit()));
    fields.add(body.recipient().map(RlpString::of).orElse(RlpString.EMPTY));
    fields.add(RlpString.of(body.value().amount()));
    fields.add(RlpString.of(body.data()));
    if (body.type() != Transaction.Type.LEGACY) {
      fields.add(write(body.accessList()));
    }
    if (body.type() == Transaction.Type.SET_CODE) {
      fields.add(RlpList.of(body.authorizations().stream().map(TransactionFields::write).toList()));
    }
    return fields;
  }

  private static RlpList write(Authorization authorization) {
    return RlpList.of(
        RlpString.of(authorization.chain()),
        RlpString.of(authorization.delegate()),
        RlpString.of(authorization.nonce()),
        RlpString.of(authorization.yParity()),
        RlpString.of(authorization.r()),
        RlpString.of(authorization.s()));
  }

  private static RlpList write(List<AccessListEntry> accessList) {
    return RlpList.of(
        accessList.stream()
            .map(entry ->
                RlpList.of(
                    RlpString.of(entry.account()),
                    RlpList.of(entry.storageKeys().stream().map(RlpString::of).toList())))
            .toList());
  }

  private static Bytes enveloped(Transaction.Type type, RlpList fields) {
    return switch (type) {
      case LEGACY -> fields.encoded();
      case ACCESS_LIST -> Bytes.of((byte) ACCESS_LIST).concat(fields.encoded());
      case DYNAMIC_FEE -> Bytes.of((byte) DYNAMIC_FEE).concat(fields.encoded());
      case SET_CODE -> Bytes.of((byte) SET_CODE).concat(fields.encoded());
    };
  }

  private static Wei wei(RlpList fields, int index) throws MalformedRlpException {
    return new Wei(fields.string(index).toUint256());
  }

  private static Optional<Address> recipient(RlpString field) throws MalformedRlpException {
    return field.isEmpty() ? Optional.empty() : Optional.of(field.toAddress());
  }

  private static List<Authorization> authorizations(RlpList list) throws MalformedRlpException {
    var authorizations = new ArrayList<Authorization>();
    for (var item : list.items()) {
      var fields = item.asList().sized(6, 6);
      var parity = fields.string(3).toLong();
      if (parity > 0xff) {
        throw new MalformedRlpException("an authorization's y parity has more than one byte");
      }
      authorizations.add(
          new Authorization(
              fields.string(0).toUint256(),
              fields.string(1).toAddress(),
              fields.string(2).toLong(),
              parity,
              fields.string(4).toUint256(),
              fields.string(5).toUint256()));
    }
    return authorizations;
  }

  static List<AccessListEntry> accessList(RlpList list) throws MalformedRlpException {
    var entries = new ArrayList<AccessListEntry>();
    for (var item : list.items()) {
      var entry = item.asList().sized(2, 2);
      var keys = new ArrayList<Hash32>();
      for (var key : entry.list(1).items()) {
        keys.add(key.asString().toHash());
      }
      entries.add(new AccessListEntry(entry.string(0).toAddress(), keys));
    }
    return entries;
  }
}
