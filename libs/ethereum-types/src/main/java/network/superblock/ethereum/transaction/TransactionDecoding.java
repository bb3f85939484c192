package network.superblock.ethereum.transaction;

import java.math.BigInteger;
import network.superblock.ethereum.ChainId;

/** The result of decoding a signed transaction. */
public sealed interface TransactionDecoding {

  /** A transaction that its sender meant for the decoder's chain. */
  record Decoded(SignedTransaction transaction) implements TransactionDecoding {}

  /** No transaction of the decoder's chain. */
  sealed interface Refused extends TransactionDecoding {

    /** Gives the reason in go-ethereum's words, which wallets and libraries recognise. */
    String message();
  }

  /** It was signed for another chain. */
  record WrongChain(BigInteger signedFor, ChainId chain) implements Refused {

    @Override
    public String message() {
      return "invalid sender: invalid chain id for signer: have %s want %s"
          .formatted(signedFor, chain);
    }
  }

  /** Not a transaction that a rollup takes. */
  record Malformed(String message) implements Refused {}
}
