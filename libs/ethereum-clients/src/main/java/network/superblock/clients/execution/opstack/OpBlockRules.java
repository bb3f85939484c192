package network.superblock.clients.execution.opstack;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.BuildResult.Built;
import network.superblock.clients.execution.BuildResult.Cause;
import network.superblock.clients.execution.BuildResult.Refused;
import network.superblock.clients.execution.DaLimit;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.WrongClientException;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionSender;
import network.superblock.protocol.sequencer.client.OpAttributes;

/** Reads the prices and limits of an OP Stack block, and checks a block that a client has built. */
final class OpBlockRules {

  /** Jovian appends two bytes to the L1 attributes: the DA footprint of each byte. */
  private static final int FOOTPRINT_AT = 176;

  private OpBlockRules() {}

  static L1Fees feesOf(Bytes firstDeposit) {
    try {
      return L1Fees.of(l1Attributes(firstDeposit));
    } catch (IllegalArgumentException e) {
      throw new WrongClientException("the L1 attributes cannot be read: " + e.getMessage());
    }
  }

  static DaLimit daLimitOf(OpAttributes attributes) {
    var input = l1Attributes(attributes.deposits().getFirst());
    if (input.size() < FOOTPRINT_AT + 2) {
      return DaLimit.NONE;
    }
    var perByte = new BigInteger(1, input.slice(FOOTPRINT_AT, FOOTPRINT_AT + 2).toArray());
    var gasLimit = Hex.quantity(Hex.required(OpJson.unchanged(attributes), "gasLimit"));
    return new DaLimit(gasLimit, perByte.longValue());
  }

  private static Bytes l1Attributes(Bytes firstDeposit) {
    try {
      return Deposit.decode(firstDeposit).input();
    } catch (MalformedRlpException _) {
      throw new WrongClientException("a block does not begin with the L1 attributes");
    }
  }

  /** Finds the two faults for which a client still returns a block. */
  static BuildResult checked(Payload built, List<Bytes> wanted) {
    var header = built.header();
    var held = built.block().transactions();
    for (var i = 0; i < wanted.size(); i++) {
      if (i == held.size() || !held.get(i).equals(wanted.get(i))) {
        return leftOut(wanted.get(i), header);
      }
    }
    if (held.size() > wanted.size()) {
      throw new WrongClientException("the execution client ignores noTxPool");
    }
    // From Jovian on, this field is the DA footprint. No client accepts a block with more.
    if (header.blobGasUsed() > header.gasLimit()) {
      return new Refused(
          Cause.BLOCK_FULL,
          Optional.empty(),
          "the DA footprint is %d, and a block may have %d"
              .formatted(header.blobGasUsed(), header.gasLimit()));
    }
    return new Built(built);
  }

  /** op-reth skips an invalid transaction and does not say why. */
  private static Refused leftOut(Bytes transaction, BlockHeader header) {
    var fits = TransactionDecoder.gasLimitOf(transaction) <= header.gasLimit() - header.gasUsed();
    return new Refused(
        fits ? Cause.INVALID : Cause.BLOCK_FULL,
        TransactionSender.of(transaction),
        "the execution client left out tx: " + Keccak256.hash(transaction));
  }
}
