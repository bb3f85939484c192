package network.superblock.preconfirmation.ssz;

import com.google.protobuf.ByteString;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;

/**
 * A sequencer's preconfirmation of one L2 block.
 *
 * @param eop "end of preconfirmation": whether the sequencer hands over to the next one. Only such
 *     a preconfirmation may omit the transaction list
 * @param timestamp in Unix seconds, like all times in this record
 * @param anchorBlockNumber the L1 block that the L2 block refers to
 * @param rawTxListHash keccak256 of the compressed transaction list; zero for none
 * @param parentPreconfirmationHash the {@link #hash()} of the previous preconfirmation
 * @param submissionWindowEnd when the sequencer's slot ends
 */
public record Preconfirmation(
    boolean eop,
    UInt256 blockNumber,
    UInt256 timestamp,
    UInt256 gasLimit,
    Address coinbase,
    UInt256 anchorBlockNumber,
    Hash32 rawTxListHash,
    Hash32 parentPreconfirmationHash,
    UInt256 submissionWindowEnd,
    Address proverAuth,
    UInt256 proposalId) {

  public static final int SIZE = 297;

  public static Preconfirmation decode(ByteString bytes) {
    var in = SszReader.exactly(SIZE, bytes, "a Preconfirmation");
    return new Preconfirmation(
        in.bool(),
        in.uint256(),
        in.uint256(),
        in.uint256(),
        in.address(),
        in.uint256(),
        in.hash(),
        in.hash(),
        in.uint256(),
        in.address(),
        in.uint256());
  }

  /** Returns the keccak256 of this preconfirmation's SSZ encoding: its child's parent hash. */
  public Hash32 hash() {
    return Hash32.of(Keccak256.hash(encode().toByteArray()));
  }

  public boolean namesTxList() {
    return !rawTxListHash.equals(Hash32.ZERO);
  }

  public ByteString encode() {
    return new SszWriter(SIZE)
        .bool(eop)
        .uint256(blockNumber)
        .uint256(timestamp)
        .uint256(gasLimit)
        .address(coinbase)
        .uint256(anchorBlockNumber)
        .hash(rawTxListHash)
        .hash(parentPreconfirmationHash)
        .uint256(submissionWindowEnd)
        .address(proverAuth)
        .uint256(proposalId)
        .done();
  }
}
