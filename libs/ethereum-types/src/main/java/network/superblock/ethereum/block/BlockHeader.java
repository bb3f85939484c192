package network.superblock.ethereum.block;

import java.math.BigInteger;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;

/**
 * A block's header as of the Prague fork, which every rollup's client must have reached. It names
 * no ommers.
 *
 * @param logsBloom 256 bytes
 * @param difficulty zero since the merge; a genesis block may have another
 * @param timestamp in whole seconds
 * @param randomness what PREVRANDAO gives; a client's JSON calls it mixHash
 * @param nonce 8 bytes, zero since the merge; a genesis block may have another
 * @param baseFee in wei for each gas
 */
public record BlockHeader(
    Hash32 parentHash,
    Address feeRecipient,
    Hash32 stateRoot,
    Hash32 transactionsRoot,
    Hash32 receiptsRoot,
    Bytes logsBloom,
    BigInteger difficulty,
    BlockNumber number,
    long gasLimit,
    long gasUsed,
    Instant timestamp,
    Bytes extraData,
    Hash32 randomness,
    Bytes nonce,
    BigInteger baseFee,
    Hash32 withdrawalsRoot,
    long blobGasUsed,
    long excessBlobGas,
    Hash32 parentBeaconBlockRoot,
    Hash32 requestsHash) {

  private static final int FIELDS = 21;
  private static final Hash32 NO_OMMERS = RlpList.of().hash();
  private static final long LATEST_SECOND = Instant.MAX.getEpochSecond();

  private static final int GAS_ELASTICITY = 2;
  private static final BigInteger MAX_FEE_CHANGE_DENOMINATOR = BigInteger.valueOf(8);

  static BlockHeader decode(RlpList fields) throws MalformedRlpException {
    fields.sized(FIELDS, FIELDS);
    if (!fields.string(1).toHash().equals(NO_OMMERS)) {
      throw new MalformedRlpException("the header names ommers");
    }
    if (fields.string(6).value().size() != LogsBloom.BYTES) {
      throw new MalformedRlpException("the bloom filter does not have 256 bytes");
    }
    return new BlockHeader(
        fields.string(0).toHash(),
        fields.string(2).toAddress(),
        fields.string(3).toHash(),
        fields.string(4).toHash(),
        fields.string(5).toHash(),
        fields.string(6).value(),
        fields.string(7).toUint256(),
        new BlockNumber(fields.string(8).toLong()),
        fields.string(9).toLong(),
        fields.string(10).toLong(),
        timestamp(fields.string(11)),
        fields.string(12).value(),
        fields.string(13).toHash(),
        fields.string(14).value(),
        fields.string(15).toUint256(),
        fields.string(16).toHash(),
        fields.string(17).toLong(),
        fields.string(18).toLong(),
        fields.string(19).toHash(),
        fields.string(20).toHash());
  }

  RlpList rlp() {
    return RlpList.of(
        RlpString.of(parentHash),
        RlpString.of(NO_OMMERS),
        RlpString.of(feeRecipient),
        RlpString.of(stateRoot),
        RlpString.of(transactionsRoot),
        RlpString.of(receiptsRoot),
        RlpString.of(logsBloom),
        RlpString.of(difficulty),
        RlpString.of(number.value()),
        RlpString.of(gasLimit),
        RlpString.of(gasUsed),
        RlpString.of(timestamp.getEpochSecond()),
        RlpString.of(extraData),
        RlpString.of(randomness),
        RlpString.of(nonce),
        RlpString.of(baseFee),
        RlpString.of(withdrawalsRoot),
        RlpString.of(blobGasUsed),
        RlpString.of(excessBlobGas),
        RlpString.of(parentBeaconBlockRoot),
        RlpString.of(requestsHash));
  }

  /** Returns the block's hash: Keccak-256 of the header's RLP, computed by each call. */
  public Hash32 hash() {
    return rlp().hash();
  }

  public BlockRef ref() {
    return new BlockRef(number, hash());
  }

  /** Returns the base fee of the next block by EIP-1559. An OP Stack rollup has other rules. */
  public BigInteger nextBaseFee() {
    var target = gasLimit / GAS_ELASTICITY;
    var distance = gasUsed - target;
    if (distance == 0) {
      return baseFee;
    }
    var change =
        baseFee
            .multiply(BigInteger.valueOf(Math.abs(distance)))
            .divide(BigInteger.valueOf(target))
            .divide(MAX_FEE_CHANGE_DENOMINATOR);
    return distance > 0 ? baseFee.add(change.max(BigInteger.ONE)) : baseFee.subtract(change);
  }

  @Override
  public String toString() {
    return "block " + number + " " + hash();
  }

  private static Instant timestamp(RlpString field) throws MalformedRlpException {
    var seconds = field.toLong();
    if (seconds > LATEST_SECOND) {
      throw new MalformedRlpException("the timestamp is out of range: " + seconds);
    }
    return Instant.ofEpochSecond(seconds);
  }

  /**
   * Returns true if the block may hold a log of this contract with this topic. The bloom filter has
   * no false negatives, but anybody can cause false positives. See the yellow paper, section 4.4.1.
   */
  public boolean mayHaveLog(Address contract, Hash32 topic) {
    return LogsBloom.mayHold(logsBloom, contract.bytes())
        && LogsBloom.mayHold(logsBloom, topic.bytes());
  }
}
