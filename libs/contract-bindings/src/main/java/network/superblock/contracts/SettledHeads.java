package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.SETTLEMENT;

import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.audit.SettledHead;

/** Reads what the settlement contract tells an audit. See docs/rollups/audit.md. */
public final class SettledHeads {

  private SettledHeads() {}

  /** The registry against which the settlement contract checks the heads' signatures. */
  public static ContractCall<Address> registry() {
    return SETTLEMENT.query(AbiValues::address, "registry");
  }

  /**
   * Reads a log entry of the settlement contract; empty unless it is a {@code HeadSettled}.
   *
   * @param publishedAt the timestamp of its L1 block
   * @throws AbiMismatchException if the contract cannot have logged it
   */
  public static Optional<SettledHead> read(ContractLog log, Instant publishedAt) {
    if (!SETTLEMENT.eventName(log).equals("HeadSettled")) {
      return Optional.empty();
    }
    var v = new AbiValues(log);
    return Optional.of(
        new SettledHead(
            v.superblockNumber(),
            v.chainId(),
            capped(v.word()),
            v.word(),
            v.word(),
            capped(v.word()),
            publishedAt));
  }

  /** A sequencer can sign any 64 bits, and such a head must not stop an audit. */
  private static long capped(Hash32 word) {
    return new BigInteger(1, word.toArray()).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
  }
}
