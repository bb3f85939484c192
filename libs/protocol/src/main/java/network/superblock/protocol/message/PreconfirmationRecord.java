package network.superblock.protocol.message;

import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/**
 * A Kafka record with a block's preconfirmation or transaction list, between a sequencer and the
 * gossip network. It is opaque to the xT protocol; the gateway decodes and checks it.
 */
public sealed interface PreconfirmationRecord extends ProtocolMessage {

  ChainId chain();

  /**
   * A signed preconfirmation of one block.
   *
   * @param signed the 382 bytes of the SSZ SignedCommitment
   */
  record Commitment(ChainId chain, Bytes signed) implements PreconfirmationRecord {

    /** The size in bytes of a signed preconfirmation in its SSZ encoding. */
    public static final int SIZE = 382;

    public Commitment {
      if (signed.size() != SIZE) {
        throw new IllegalArgumentException("a signed commitment of " + signed.size() + " bytes");
      }
    }
  }

  /**
   * The transactions of a preconfirmed block.
   *
   * @param hash keccak256 of {@code raw}, by which a commitment names it
   * @param raw the zlib-compressed RLP list; not empty
   */
  record TxList(ChainId chain, Hash32 hash, Bytes raw) implements PreconfirmationRecord {

    /** The maximum size in bytes of a transaction list on the gossip network. */
    public static final int MAX_SIZE = 2 << 20;

    public TxList {
      if (raw.isEmpty() || raw.size() > MAX_SIZE) {
        throw new IllegalArgumentException("a transaction list of " + raw.size() + " bytes");
      }
    }
  }
}
