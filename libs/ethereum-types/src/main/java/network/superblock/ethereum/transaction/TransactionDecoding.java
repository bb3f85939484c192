package network.superblock.ethereum.transaction;

import java.math.BigInteger;
import network.superblock.ethereum.ChainId;

/** The result of decoding a signed transaction. */
public sealed interface TransactionDecoding {

  /** A successfully decoded transaction, signed for the expected chain id. */
  record Decoded(SignedTransaction transaction) implements TransactionDecoding {}

  /** The bytes are not a valid transaction for the expected chain id. */
  sealed interface Refused extends TransactionDecoding {

    /** Returns go-ethereum's error message, which wallets and libraries recognise. */
    String message();
  }

  /** The transaction was signed for another chain. */
  record WrongChain(BigInteger signedFor, ChainId chain) implements Refused {

    @Override
    public String message() {
      return "invalid sender: invalid chain id for signer: have %s want %s"
          .formatted(signedFor, chain);
    }
  }

  /** The transaction is malformed, or of an unsupported type. */
  record Malformed(String message) implements Refused {}
}
