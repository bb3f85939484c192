package network.superblock.clients.execution.geth;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.clients.execution.engine.ExecutionPayloadV3;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockHeader;

/**
 * Reconstructs the execution requests (EIP-7685) of a stored block. Geth keeps only their hash, so
 * this derives possible request lists from logs and state, and picks the one with that hash.
 */
final class StoredRequests {

  private static final Hash32 NONE = ExecutionPayloadV3.requestsHash(List.of());
  private static final String SYSTEM = "0xfffffffffffffffffffffffffffffffffffffffe";
  private static final String HEAD_SLOT = AbiWord.of(2).toString();
  private static final String TAIL_SLOT = AbiWord.of(3).toString();

  /** The topic of the deposit contract's {@code DepositEvent} (EIP-6110). */
  private static final String DEPOSIT_EVENT =
      "0x649bbc62d0e31342afea4e5cd82d4049e7e1ee912fc0889aa790803be39038c5";

  /**
   * A system contract that queues execution requests (EIP-7685).
   *
   * @param size of one request, in bytes
   * @param perBlock how many requests a block takes at most
   */
  private record Queue(int type, String contract, int size, int perBlock) {}

  /** The system contract for withdrawal requests (EIP-7002). */
  private static final Queue WITHDRAWALS =
      new Queue(1, "0x00000961ef480eb55e80d19ad83579a64c007002", 76, 16);

  /** The system contract for consolidation requests (EIP-7251). */
  private static final Queue CONSOLIDATIONS =
      new Queue(2, "0x0000bbddc7ce488642fb579f8b00f3a590007251", 116, 2);

  private final EthereumRpc rpc;

  StoredRequests(EthereumRpc rpc) {
    this.rpc = rpc;
  }

  /**
   * Reconstructs a block's EIP-7685 requests. Returns empty if no reconstruction matches the
   * header's {@code requestsHash}, as happens with an unknown request type.
   */
  Optional<List<Bytes>> of(BlockHeader block) {
    if (block.requestsHash().equals(NONE) || block.number().value() == 0) {
      return Optional.of(List.of());
    }
    var deposits = typed(0, deposits(block));
    var consolidations = possible(CONSOLIDATIONS, block);
    return possible(WITHDRAWALS, block).stream()
        .flatMap(first -> consolidations.stream().map(second -> Stream.of(deposits, first, second)))
        .map(requests -> requests.filter(request -> request.size() > 1).toList())
        .filter(requests -> ExecutionPayloadV3.requestsHash(requests).equals(block.requestsHash()))
        .findFirst();
  }

  /**
   * Lists the possible EIP-7685 requests that a block took from a system contract's queue. We do
   * not know how many it took, so there is one result for each count. Dequeued entries remain in
   * storage, and are read by an {@code eth_call} that overrides the queue's pointers.
   */
  private List<Bytes> possible(Queue queue, BlockHeader block) {
    var head =
        Hex.integer(
            rpc.call(
                "eth_getStorageAt", queue.contract(), HEAD_SLOT, block.parentHash().toString()));
    var tail = head.add(BigInteger.valueOf(queue.perBlock()));
    var ends = Map.of(HEAD_SLOT, word(head), TAIL_SLOT, word(tail));
    var entries =
        Hex.bytes(
            rpc.call(
                "eth_call",
                Map.of("from", SYSTEM, "to", queue.contract()),
                block.hash().toString(),
                Map.of(queue.contract(), Map.of("stateDiff", ends))));
    var choices = new ArrayList<Bytes>();
    for (var end = 0; end <= entries.size(); end += queue.size()) {
      choices.add(typed(queue.type(), entries.slice(0, end)));
    }
    return choices;
  }

  private Bytes deposits(BlockHeader block) {
    var contract = rpc.call("eth_config").at("/current/systemContracts/DEPOSIT_CONTRACT_ADDRESS");
    if (!contract.isString()) {
      return Bytes.EMPTY;
    }
    var filter =
        Map.of(
            "blockHash", block.hash().toString(),
            "address", contract.asString(),
            "topics", List.of(DEPOSIT_EVENT));
    return rpc.call("eth_getLogs", filter)
        .valueStream()
        .map(log -> Hex.bytes(Hex.required(log, "data")))
        .flatMap(StoredRequests::depositFields)
        .reduce(Bytes.EMPTY, Bytes::concat);
  }

  /** Extracts the fields of an EIP-6110 deposit request from the deposit contract's event. */
  private static Stream<Bytes> depositFields(Bytes event) {
    return Stream.of(
        event.slice(192, 240),
        event.slice(288, 320),
        event.slice(352, 360),
        event.slice(416, 512),
        event.slice(544, 552));
  }

  private static Bytes typed(int type, Bytes requests) {
    return Bytes.of((byte) type).concat(requests);
  }

  private static String word(BigInteger number) {
    return "0x%064x".formatted(number);
  }
}
