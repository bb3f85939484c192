package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.SETTLEMENT;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.SuperblockNumber;

/** The settlement contract's event that a superblock holds a rollup's signed head. */
public record HeadSettled(SuperblockNumber superblock, ChainId chain, BlockRef block) {

  /**
   * Returns two filters of topics: for one rollup's heads, and for the rollbacks that void them.
   */
  public static List<List<Optional<Hash32>>> filtersOf(ChainId chain) {
    return List.of(
        List.of(
            Optional.of(SETTLEMENT.topic("HeadSettled")),
            Optional.empty(),
            Optional.of(AbiWord.of(chain))),
        List.of(Optional.of(SETTLEMENT.topic("RolledBack"))));
  }

  /** Reads a log entry of the settlement contract; empty if it is another event. */
  public static Optional<HeadSettled> of(ContractLog log) {
    if (!SETTLEMENT.eventName(log).equals("HeadSettled")) {
      return Optional.empty();
    }
    var v = new AbiValues(log);
    var superblock = v.superblockNumber();
    var chain = v.chainId();
    // A sequencer's key can sign any 64 bits, and such a head must not stop the reader.
    var number = v.integer().min(BigInteger.valueOf(Long.MAX_VALUE)).longValueExact();
    return Optional.of(
        new HeadSettled(superblock, chain, new BlockRef(new BlockNumber(number), v.word())));
  }
}
