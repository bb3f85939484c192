package network.superblock.sequencer.domain.opstack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.OpAttributes;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.Vote;
import network.superblock.sequencer.domain.TestClient;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.api.ClientsBlock;
import network.superblock.sequencer.domain.api.OpRules;
import network.superblock.sequencer.domain.api.PayloadResponse;
import network.superblock.sequencer.domain.api.SequencerInput.HeadChosen;
import network.superblock.sequencer.domain.api.SequencerInput.NextBlockPlanned;
import network.superblock.sequencer.domain.api.SequencerInput.PayloadRequested;
import network.superblock.sequencer.domain.client.BuiltBlock;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.ClientCommand.ReadBlock;
import network.superblock.sequencer.domain.client.CommandResponse.BlockRead;
import network.superblock.sequencer.domain.client.CommandResponse.Built;

/** Plays op-node and the proxy around a {@link TestRollup}, with blocks of two seconds. */
final class TestOpNode {

  final TestRollup rollup;
  final TestClient client;

  /** The L1 origin, which goes into the attributes. */
  String origin = "first";

  Duration safeLag = Duration.ZERO;
  Duration l1Depth = OpRules.DEFAULT.minL1Depth();
  BlockRef finalized;
  private Optional<BlockAttributes> job = Optional.empty();
  private long request;

  TestOpNode(OpRules rules) {
    rollup = new TestRollup(Optional.of(rules));
    client = rollup.client;
    finalized = client.head().ref();
    rollup.startSlot();
    rollup.readTopics();
  }

  /** Returns a rollup whose op-node has started the job for block 1. */
  static TestOpNode sequencing() {
    var node = new TestOpNode(OpRules.DEFAULT);
    node.startJob();
    return node;
  }

  void startJob() {
    startJob(false);
  }

  void startJob(boolean noTxPool) {
    var head = client.head();
    choose(head);
    job = Optional.of(attributes(noTxPool));
    rollup.on(new NextBlockPlanned(job.get()));
  }

  private BlockAttributes attributes(boolean noTxPool) {
    var head = client.head();
    var l1 = SyntheticBlock.l1Attributes(head.timestamp().plusSeconds(2).minus(l1Depth));
    var op = new OpAttributes(Bytes.of(origin.getBytes(UTF_8)), List.of(l1), noTxPool);
    return new BlockAttributes(
        head.ref(),
        head.timestamp().plusSeconds(2),
        TestClient.addressOf("vault"),
        Hash32.ZERO,
        Optional.of(op));
  }

  void choose(BuiltBlock block) {
    client.choose(block);
    rollup.note = rollup.note.withHead(block.ref().hash());
    rollup.on(
        new HeadChosen(
            block.ref(),
            block.parentHash(),
            block.timestamp(),
            block.timestamp().minus(safeLag),
            finalized,
            rollup.note));
  }

  /** Lets the time pass until this many milliseconds before the job's timestamp. */
  void waitUntilBefore(int millis) {
    var left = Duration.between(rollup.now, job.orElseThrow().timestamp().minusMillis(millis));
    rollup.advance(left.isNegative() ? Duration.ZERO : left);
  }

  /** Calls getPayload at op-node's usual time, and returns the response if it comes at once. */
  Optional<PayloadResponse> ask() {
    waitUntilBefore(50);
    var clients = Optional.of(clientsBlock()).filter(_ -> rollup.needsClientsBlock());
    rollup.on(new PayloadRequested(++request, job.orElseThrow(), clients));
    return response();
  }

  Optional<PayloadResponse> response() {
    return Optional.ofNullable(rollup.payloads.get(request));
  }

  /** Makes the response the head, starts the next job, and returns the block's content. */
  String adopt() {
    var attributes = job.orElseThrow();
    var block =
        switch (response().orElseThrow()) {
          case PayloadResponse.Block(var ours) ->
              new BuiltBlock(
                  ours.ref(),
                  ours.parentHash(),
                  attributes.timestamp(),
                  ours.block(),
                  ours.requests(),
                  ours.evidence());
          case PayloadResponse.ClientsOwn _ -> own();
          case PayloadResponse.UnknownPayload _ -> throw new AssertionError("op-node got no block");
        };
    rollup.note = rollup.note.withPayload(block.parentHash(), block.ref().hash());
    client.choose(block);
    startJob();
    return client.contentOf(block.ref().number().value());
  }

  private BuiltBlock own() {
    var build = new Build(job.orElseThrow(), List.of(), new Pool.Listed(client.mempool()));
    return ((Built) client.respond(build)).block();
  }

  /** The transaction "begin" stands for a call of the coordinator. */
  private ClientsBlock clientsBlock() {
    var names = List.of(new String(own().rlp().toArray(), UTF_8).split(" "));
    return new ClientsBlock(names.contains("begin"), names.stream().anyMatch(client::isBound));
  }

  /** Makes a block that must not be held, and returns its content. */
  String makeBlock() {
    assertThat(ask()).as("the response to getPayload").isPresent();
    return adopt();
  }

  /** Makes a block with this content, of which the sequencer learns only by a later fork choice. */
  void makeBlockAlone(String content) {
    client.choose(client.block(attributes(true), content));
  }

  /** Goes back to a block of the chain after an L1 reorg, and starts a job on it. */
  void rewindTo(long number) {
    origin += "'";
    client.choose(((BlockRead) client.respond(new ReadBlock(new BlockNumber(number)))).block());
    startJob();
  }

  /** The client carries out all commands up to the one that reads the mempool. */
  ClientCommand.Pool.Mempool runUntilTheMempoolSection() {
    while (true) {
      var command = rollup.heldCommand();
      if (command instanceof ClientCommand.Build(_, _, ClientCommand.Pool.Mempool pool)) {
        return pool;
      }
      rollup.respondToHeld(client.respond(command));
    }
  }

  /** Runs an xT until it has committed. */
  void commit(String xt) {
    rollup.start(xt);
    rollup.commit(xt);
  }

  List<Vote> votes() {
    return rollup.sent.stream().filter(Vote.class::isInstance).map(Vote.class::cast).toList();
  }

  L2Block lastBlockSent() {
    return rollup.blocksSent().getLast();
  }
}
