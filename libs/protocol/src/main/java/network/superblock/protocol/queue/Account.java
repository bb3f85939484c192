package network.superblock.protocol.queue;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;

/** A signer on one rollup, where it has a nonce and a balance. */
public record Account(ChainId chain, Address signer) {

  /** Returns a human-readable name for the account. */
  public String text() {
    return signer + " on chain " + chain;
  }
}
