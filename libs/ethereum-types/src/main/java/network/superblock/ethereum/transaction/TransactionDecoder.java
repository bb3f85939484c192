package network.superblock.ethereum.transaction;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpDecoder;
import network.superblock.ethereum.rlp.RlpLimits;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.signature.Signature;
import network.superblock.ethereum.transaction.TransactionDecoding.Decoded;
import network.superblock.ethereum.transaction.TransactionDecoding.Malformed;
import network.superblock.ethereum.transaction.TransactionDecoding.WrongChain;

/**
 * Reads signed transactions of one chain: legacy with replay protection, EIP-2930, EIP-1559 and
 * EIP-7702. Only the canonical encoding is taken, so that a transaction has one hash.
 */
public final class TransactionDecoder {

  /** The maximum transaction size in bytes, as in go-ethereum's mempool. */
  public static final int MAX_SIZE = 128 * 1024;

  private static final int FIRST_LIST_PREFIX = 0xc0;
  private static final int FIRST_STRING_PREFIX = 0x80;

  private final ChainId chain;
  private final BigInteger chainNumber;

  public TransactionDecoder(ChainId chain) {
    this.chain = chain;
    this.chainNumber = BigInteger.valueOf(chain.value());
  }

  /** Reads a signed transaction, or says why it is refused. It never throws, whatever the bytes. */
  public TransactionDecoding decode(Bytes raw) {
    if (raw.isEmpty()) {
      return malformed("typed transaction too short");
    }
    if (raw.size() > MAX_SIZE) {
      return malformed(
          "oversized data: transaction size %d, limit %d".formatted(raw.size(), MAX_SIZE));
    }
    var first = raw.get(0) & 0xff;
    try {
      if (first >= FIRST_LIST_PREFIX) {
        return legacy(raw);
      }
      if (first >= FIRST_STRING_PREFIX) {
        return malformed("rlp: expected input list for types.LegacyTx");
      }
      if (raw.size() == 1) {
        return malformed("typed transaction too short");
      }
      return switch (first) {
        case TransactionFields.ACCESS_LIST -> typed(Transaction.Type.ACCESS_LIST, raw);
        case TransactionFields.DYNAMIC_FEE -> typed(Transaction.Type.DYNAMIC_FEE, raw);
        case TransactionFields.SET_CODE -> typed(Transaction.Type.SET_CODE, raw);
        default -> malformed("transaction type not supported");
      };
    } catch (MalformedRlpException malformed) {
      return malformed("rlp: " + malformed.reason());
    }
  }

  /** Reads a raw transaction's gas limit without fully decoding it. Returns 0 if malformed. */
  public static long gasLimitOf(Bytes raw) {
    try {
      var isTyped = !raw.isEmpty() && raw.get(0) >= 0;
      var rlp = isTyped ? raw.slice(1, raw.size()) : raw;
      var fields = RlpDecoder.decode(rlp, RlpLimits.TRANSACTION).asList();
      // The gas limit's position depends on the transaction type: typed transactions begin with the
      // chain id, and the types after EIP-2930 have two fee fields.
      var index = !isTyped ? 2 : raw.get(0) == TransactionFields.ACCESS_LIST ? 3 : 4;
      return index < fields.size() ? fields.string(index).toLong() : 0;
    } catch (MalformedRlpException _) {
      return 0;
    }
  }

  /**
   * Returns the tip per gas that a raw transaction pays at this base fee (EIP-1559), without fully
   * decoding it. Returns 0 if it is malformed, or its fee cap is below the base fee.
   */
  public static Wei tipOf(Bytes raw, Wei baseFee) {
    try {
      var isTyped = !raw.isEmpty() && raw.get(0) >= 0;
      var rlp = isTyped ? raw.slice(1, raw.size()) : raw;
      var fields = RlpDecoder.decode(rlp, RlpLimits.TRANSACTION).asList();
      // Before EIP-1559, the gas price is both the tip cap and the fee cap.
      var tipCap = isTyped ? 2 : 1;
      var feeCap = isTyped && raw.get(0) != TransactionFields.ACCESS_LIST ? 3 : tipCap;
      if (feeCap >= fields.size()) {
        return Wei.ZERO;
      }
      var aboveBaseFee = fields.string(feeCap).toUint256().subtract(baseFee.amount());
      return new Wei(aboveBaseFee.min(fields.string(tipCap).toUint256()).max(BigInteger.ZERO));
    } catch (MalformedRlpException _) {
      return Wei.ZERO;
    }
  }

  /**
   * Reads only the access list of a transaction of type 0 to 4. A blob transaction may come with
   * its blobs, as wallets send it (EIP-4844).
   *
   * @return empty if the bytes are no such transaction in the canonical encoding
   */
  public static Optional<List<AccessListEntry>> accessListOf(Bytes raw) {
    var first = raw.isEmpty() ? 0 : raw.get(0) & 0xff;
    if (first >= FIRST_LIST_PREFIX) {
      return Optional.of(List.of());
    }
    if (first < TransactionFields.ACCESS_LIST || first > TransactionFields.SET_CODE) {
      return Optional.empty();
    }
    try {
      var fields = RlpDecoder.decode(raw.slice(1, raw.size()), RlpLimits.TRANSACTION).asList();
      if (first == TransactionFields.BLOB && fields.get(0) instanceof RlpList withoutBlobs) {
        fields = withoutBlobs;
      }
      var index = first == TransactionFields.ACCESS_LIST ? 7 : 8;
      return Optional.of(TransactionFields.accessList(fields.list(index)));
    } catch (MalformedRlpException _) {
      return Optional.empty();
    }
  }

  private TransactionDecoding legacy(Bytes raw) throws MalformedRlpException {
    var fields = RlpDecoder.decode(raw, RlpLimits.TRANSACTION).asList().sized(9, 9);
    var body = TransactionFields.readLegacy(fields);
    var v = fields.string(6).toUint256();
    if (v.equals(BigInteger.valueOf(27)) || v.equals(BigInteger.valueOf(28))) {
      return malformed("only replay-protected (EIP-155) transactions allowed over RPC");
    }
    // EIP-155 encodes the chain id in the signature: v = 35 + 2 * chain id + y parity.
    var shifted = v.subtract(BigInteger.valueOf(35));
    if (shifted.signum() < 0) {
      return invalidSignature();
    }
    var signedFor = shifted.shiftRight(1);
    if (!signedFor.equals(chainNumber)) {
      return new WrongChain(signedFor, chain);
    }
    return recovered(raw, body, shifted.testBit(0) ? 1 : 0, fields, 7);
  }

  private TransactionDecoding typed(Transaction.Type type, Bytes raw) throws MalformedRlpException {
    var fields = RlpDecoder.decode(raw.slice(1, raw.size()), RlpLimits.TRANSACTION).asList();
    var unsigned = TransactionFields.countOf(type);
    fields.sized(unsigned + 3, unsigned + 3);
    var signedFor = fields.string(0).toUint256();
    var body = TransactionFields.readTyped(type, fields);
    if (!signedFor.equals(chainNumber)) {
      return new WrongChain(signedFor, chain);
    }
    if (type == Transaction.Type.SET_CODE && body.recipient().isEmpty()) {
      return malformed("EIP-7702 transaction cannot be used to create contract");
    }
    if (type == Transaction.Type.SET_CODE && body.authorizations().isEmpty()) {
      return malformed("EIP-7702 transaction with empty auth list");
    }
    var parity = fields.string(unsigned).toUint256();
    if (parity.bitLength() > 1) {
      return invalidSignature();
    }
    return recovered(raw, body, parity.intValue(), fields, unsigned + 1);
  }

  private TransactionDecoding recovered(
      Bytes raw, Transaction body, int parity, RlpList fields, int r) throws MalformedRlpException {
    var signed = TransactionFields.signingHash(body, chainNumber);
    return signature(fields.string(r).toUint256(), fields.string(r + 1).toUint256(), parity)
        .flatMap(signature -> signature.signerOf(signed))
        .<TransactionDecoding>map(
            sender -> new Decoded(new SignedTransaction(raw, Keccak256.hash(raw), sender, body)))
        .orElseGet(() -> invalidSignature());
  }

  /**
   * Encodes a signature in the 64 bytes of EIP-2098. Returns empty if s needs all 256 bits, which
   * EIP-2 forbids anyway.
   */
  private static Optional<Signature> signature(BigInteger r, BigInteger s, int parity) {
    if (s.bitLength() > 255) {
      return Optional.empty();
    }
    var packed = parity == 1 ? s.setBit(255) : s;
    return Optional.of(new Signature(word(r).concat(word(packed))));
  }

  static Bytes word(BigInteger number) {
    var bytes = number.toByteArray();
    var word = new byte[32];
    var length = Math.min(bytes.length, word.length);
    System.arraycopy(bytes, bytes.length - length, word, word.length - length, length);
    return Bytes.of(word);
  }

  private static TransactionDecoding invalidSignature() {
    return malformed("invalid sender: invalid transaction v, r, s values");
  }

  private static TransactionDecoding malformed(String message) {
    return new Malformed(message);
  }
}
