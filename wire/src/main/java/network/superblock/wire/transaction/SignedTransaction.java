package network.superblock.wire.transaction;

import java.math.BigInteger;
import network.superblock.protocol.Address;
import network.superblock.protocol.Bytes;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.Hash32;
import network.superblock.protocol.hash.Keccak256;
import network.superblock.wire.signature.Signer;

/**
 * A transaction for the decoder's chain, with its recovered sender.
 *
 * @param raw the EIP-2718 encoding
 * @param hash Keccak-256 of it
 */
public record SignedTransaction(Bytes raw, Hash32 hash, Address sender, Transaction body) {

  public static SignedTransaction sign(Transaction body, Signer key, ChainId chain) {
    var id = BigInteger.valueOf(chain.value());
    var signature = key.signHashOf(TransactionFields.unsigned(body, id));
    var raw = TransactionFields.signed(body, id, signature);
    return new SignedTransaction(raw, Keccak256.hash(raw), key.address(), body);
  }

  public long nonce() {
    return body.nonce();
  }

  @Override
  public String toString() {
    return "%s of %s, nonce %d".formatted(hash, sender, nonce());
  }
}
