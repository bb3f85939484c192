package network.superblock.ethereum.transaction;

import java.math.BigInteger;
import java.util.stream.LongStream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.Signer;

/**
 * A decoded signed transaction, with its recovered sender.
 *
 * @param raw the EIP-2718 encoding
 * @param hash the Keccak-256 of {@code raw}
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

  /** Lists the sender's nonces that this uses up: its own, and those of its own authorizations. */
  public LongStream senderNonces(ChainId chain) {
    return LongStream.rangeClosed(
        nonce(), body.nonceAfterAuthorizations(chain, sender, nonce() + 1) - 1);
  }

  @Override
  public String toString() {
    return "%s of %s, nonce %d".formatted(hash, sender, nonce());
  }
}
