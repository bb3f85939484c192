package network.superblock.sequencer.proxy;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.opstack.OpClient;
import network.superblock.clients.execution.opstack.OpJson;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.transaction.TransactionSender;
import network.superblock.libp2p.wire.LruMap;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.message.L2Block;
import network.superblock.sequencer.building.BlockBuilder;
import network.superblock.sequencer.building.CoordinatorAccount;
import network.superblock.sequencer.domain.api.ClientsBlock;
import network.superblock.sequencer.domain.api.RestartNote;
import network.superblock.sequencer.domain.api.SequencerInput.HeadChosen;
import network.superblock.sequencer.proxy.ForkChoice.Job;
import network.superblock.sequencer.proxy.engine.EngineResponse;
import network.superblock.service.lifecycle.UnavailableException;
import tools.jackson.databind.JsonNode;

/**
 * Translates between op-node's calls and the sequencer's blocks. Its methods may wait for the
 * client, and fail as those of {@link ExecutionClient} do. Thread-safe.
 */
final class BlockTranslator {

  private static final int HEADERS_KEPT = 32;

  private final OpClient client;
  private final CoordinatorAccount coordinator;
  private final Map<Hash32, Header> headers =
      Collections.synchronizedMap(new LruMap<>(HEADERS_KEPT));

  private record Header(BlockRef ref, Hash32 parentHash, Instant timestamp) {}

  BlockTranslator(OpClient client, CoordinatorAccount coordinator) {
    this.client = client;
    this.coordinator = coordinator;
  }

  HeadChosen headChosen(ForkChoice choice, RestartNote note) {
    var head = header(choice.head());
    var safe = header(choice.safe());
    var finalized = header(choice.finalized());
    return new HeadChosen(
        head.ref(), head.parentHash(), head.timestamp(), safe.timestamp(), finalized.ref(), note);
  }

  BlockAttributes attributes(Job job) {
    return OpJson.attributes(header(job.parent()).ref(), job.attributes(), job.isClosed());
  }

  /** Encodes a block as a getPayload result, without calling the execution client. */
  static JsonNode envelope(L2Block block) {
    try {
      return OpJson.envelope(new Payload(EthereumBlock.decode(block.block()), block.requests()));
    } catch (MalformedRlpException e) {
      throw new IllegalArgumentException("not a block: " + block.hash(), e);
    }
  }

  /** Parses the client's response to getPayload; empty if it is an error. */
  Optional<ClientsBlock> clientsBlock(EngineResponse response) {
    return PayloadHeader.in(response.body()).map(_ -> clientsBlock(response.parseResult()));
  }

  /**
   * Parses a getPayload result, and checks whether anything in the block is bound or signed with
   * the coordinator's key. All transactions are checked, not just those addressed to the mailbox,
   * because EIP-7702 delegation lets others reach the mailbox too.
   */
  static ClientsBlock clientsBlock(JsonNode envelope, Address coordinator, Address mailbox) {
    var all =
        envelope
            .at("/executionPayload/transactions")
            .valueStream()
            .map(raw -> Bytes.fromHex(raw.asString()))
            .toList();
    return new ClientsBlock(
        all.parallelStream().anyMatch(raw -> TransactionSender.usesKeyOf(coordinator, raw)),
        all.stream().anyMatch(raw -> XtBinding.isIn(raw, mailbox)));
  }

  Instant headTimestamp() {
    return client.head().timestamp();
  }

  /** Returns whether the rollup has its mailbox, which it gets when it joins the network. */
  boolean hasMailbox() {
    return !Hex.bytes(client.read("eth_getCode", coordinator.mailbox().toString(), "latest"))
        .isEmpty();
  }

  /** Parses the result of the client's getPayload. */
  ClientsBlock clientsBlock(JsonNode envelope) {
    return clientsBlock(envelope, coordinator.address(), coordinator.mailbox());
  }

  /**
   * Rehearses a vote: builds and executes a deposit-only block, and reads its receipts and mailbox
   * proof. The execution client's head does not change.
   */
  Payload trial(Job job) {
    var attributes = attributes(job);
    var block = payloadOf(client.build(attributes, List.of()));
    BlockBuilder.requireValid(client.execute(block));
    var _ = client.receipts(block);
    var _ = client.prove(block, coordinator.mailbox(), List.of());
    return block;
  }

  private static Payload payloadOf(BuildResult result) {
    if (result instanceof BuildResult.Built(var payload)) {
      return payload;
    }
    throw new UnavailableException("the client builds no block: " + result);
  }

  /**
   * Reads a block header from the cache or the execution client. The zero hash, which op-node sends
   * while it has no safe or finalized block, yields the earliest block.
   */
  private Header header(Hash32 hash) {
    var known = headers.get(hash);
    if (known != null) {
      return known;
    }
    var block =
        hash.equals(Hash32.ZERO)
            ? client.read("eth_getBlockByNumber", "earliest", false)
            : client.read("eth_getBlockByHash", hash.toString(), false);
    if (!block.isObject()) {
      throw new UnavailableException("the client does not know op-node's block " + hash);
    }
    var header =
        new Header(
            new BlockRef(
                new BlockNumber(Hex.quantity(block.path("number"))),
                Hash32.fromHex(block.path("hash").asString())),
            Hash32.fromHex(block.path("parentHash").asString()),
            Instant.ofEpochSecond(Hex.quantity(block.path("timestamp"))));
    headers.put(hash, header);
    return header;
  }
}
