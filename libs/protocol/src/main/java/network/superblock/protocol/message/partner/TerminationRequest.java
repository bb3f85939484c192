package network.superblock.protocol.message.partner;

import java.util.List;
import java.util.TreeSet;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.message.termination.PartnerStatement;
import network.superblock.protocol.message.termination.Statements;

/**
 * A sequencer's call to its partner.
 *
 * @param startSignature the leader's signature from the instance's start, which the partner may not
 *     have read
 */
public record TerminationRequest(PartnerStatement promise, Bytes startSignature) {

  /** The JSON-RPC method that carries the request. */
  public static final String METHOD = "superblock_terminate";

  /** Returns the hash that the leader must have signed, if the caller's partner is this rollup. */
  public Hash32 startStatement(ChainId partner) {
    var chains = new TreeSet<>(List.of(promise.from(), partner));
    return Statements.ofStart(promise.instance(), promise.bundle(), chains);
  }
}
