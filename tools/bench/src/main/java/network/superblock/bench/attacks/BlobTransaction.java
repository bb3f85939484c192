package network.superblock.bench.attacks;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.rlp.RlpItem;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.transaction.Transaction;
import org.web3j.crypto.Hash;

/**
 * Signs an EIP-4844 transaction with one blob of zeros, in the form that mempools take since
 * EIP-7594. The commitment and all proofs of that blob are the point at infinity.
 */
public final class BlobTransaction {

  private static final Bytes TYPE = Bytes.of((byte) 3);
  private static final int BLOB_BYTES = 131_072;
  private static final int CELLS = 128;
  private static final int PARITY_BIT = 255;
  private static final Bytes INFINITY = Bytes.of((byte) 0xc0).concat(Bytes.of(new byte[47]));

  private BlobTransaction() {}

  /** Signs a blob transaction with the nonce, gas, fees, recipient and data of {@code call}. */
  public static Bytes sign(Transaction call, Signer key, ChainId chain) {
    var versionedHash = Hash.sha256(INFINITY.toArray());
    versionedHash[0] = 1;
    var fields =
        new ArrayList<RlpItem>(
            List.of(
                RlpString.of(chain.value()),
                RlpString.of(call.nonce()),
                RlpString.of(call.tipCap().amount()),
                RlpString.of(call.feeCap().amount()),
                RlpString.of(call.gasLimit()),
                RlpString.of(call.recipient().orElseThrow()),
                RlpString.EMPTY,
                RlpString.of(call.data()),
                RlpList.of(),
                RlpString.of(call.feeCap().amount()),
                RlpList.of(RlpString.of(Bytes.of(versionedHash)))));
    var signature = key.signHashOf(TYPE.concat(RlpList.of(fields).encoded())).bytes();
    var s = new BigInteger(1, signature.slice(32, 64).toArray());
    fields.add(RlpString.of(s.testBit(PARITY_BIT) ? 1 : 0));
    fields.add(RlpString.of(new BigInteger(1, signature.slice(0, 32).toArray())));
    fields.add(RlpString.of(s.clearBit(PARITY_BIT)));
    var point = RlpString.of(INFINITY);
    return TYPE.concat(
        RlpList.of(
                RlpList.of(fields),
                RlpString.of(1),
                RlpList.of(RlpString.of(Bytes.of(new byte[BLOB_BYTES]))),
                RlpList.of(point),
                RlpList.of(Collections.nCopies(CELLS, point)))
            .encoded());
  }
}
