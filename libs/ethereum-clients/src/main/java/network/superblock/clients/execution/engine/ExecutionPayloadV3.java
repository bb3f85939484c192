package network.superblock.clients.execution.engine;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.clients.execution.Payload;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.trie.OrderedRoot;
import network.superblock.ethereum.trie.PatriciaTrie;
import org.web3j.crypto.Hash;

/**
 * A block in the Engine API's format, without its beacon root and EIP-7685 requests.
 *
 * @param timestamp in seconds since the epoch
 * @param transactions each in its EIP-2718 encoding
 * @param blobGasUsed on an OP Stack rollup, the DA footprint
 * @param withdrawalsRoot only the OP Stack has it: the storage root of its message passer
 */
public record ExecutionPayloadV3(
    Hash32 parentHash,
    Address feeRecipient,
    Hash32 stateRoot,
    Hash32 receiptsRoot,
    Bytes logsBloom,
    Hash32 prevRandao,
    long blockNumber,
    long gasLimit,
    long gasUsed,
    long timestamp,
    Bytes extraData,
    BigInteger baseFeePerGas,
    Hash32 blockHash,
    List<Bytes> transactions,
    List<WithdrawalV1> withdrawals,
    long blobGasUsed,
    long excessBlobGas,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Hash32> withdrawalsRoot) {

  private static final Bytes NO_NONCE = Bytes.of(new byte[8]);

  public ExecutionPayloadV3 {
    transactions = List.copyOf(transactions);
    withdrawals = List.copyOf(withdrawals);
  }

  public static ExecutionPayloadV3 of(EthereumBlock block) {
    var header = block.header();
    return new ExecutionPayloadV3(
        header.parentHash(),
        header.feeRecipient(),
        header.stateRoot(),
        header.receiptsRoot(),
        header.logsBloom(),
        header.randomness(),
        header.number().value(),
        header.gasLimit(),
        header.gasUsed(),
        header.timestamp().getEpochSecond(),
        header.extraData(),
        header.baseFee(),
        header.hash(),
        block.transactions(),
        List.of(),
        header.blobGasUsed(),
        header.excessBlobGas(),
        block.isOpStack() ? Optional.of(header.withdrawalsRoot()) : Optional.empty());
  }

  /**
   * Converts this Engine API payload to a block without withdrawals.
   *
   * @param requests the block's execution requests (EIP-7685)
   * @return empty if the resulting block's hash differs from the payload's {@link #blockHash}
   */
  public Optional<Payload> toPayload(Hash32 parentBeaconBlockRoot, List<Bytes> requests) {
    var header =
        new BlockHeader(
            parentHash,
            feeRecipient,
            stateRoot,
            OrderedRoot.of(transactions),
            receiptsRoot,
            logsBloom,
            BigInteger.ZERO,
            new BlockNumber(blockNumber),
            gasLimit,
            gasUsed,
            Instant.ofEpochSecond(timestamp),
            extraData,
            prevRandao,
            NO_NONCE,
            baseFeePerGas,
            withdrawalsRoot.orElse(PatriciaTrie.EMPTY_ROOT),
            blobGasUsed,
            excessBlobGas,
            parentBeaconBlockRoot,
            requestsHash(requests));
    return header.hash().equals(blockHash)
        ? Optional.of(new Payload(new EthereumBlock(header, transactions), requests))
        : Optional.empty();
  }

  /** Computes a block header's {@code requestsHash} from its execution requests (EIP-7685). */
  public static Hash32 requestsHash(List<Bytes> requests) {
    var hashes = requests.stream().map(request -> Bytes.of(Hash.sha256(request.toArray())));
    return Hash32.of(Hash.sha256(hashes.reduce(Bytes.EMPTY, Bytes::concat).toArray()));
  }
}
