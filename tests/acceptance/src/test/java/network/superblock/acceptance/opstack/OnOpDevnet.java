package network.superblock.acceptance.opstack;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.clientAt;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.GreedyUser;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.UnforeseenFailure;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.bench.attacks.Bytecode;
import network.superblock.contracts.RelayContract;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives its tests one network with OP rollups. Finality takes half a minute, so they share that
 * wait: at the end each xT must be final, and L1 alone must give the same chains.
 */
@WholeNetwork
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OnOpDevnet {
  static final long GAS = 1_000_000;

  OpDevnet network;
  SequencerProcess sequencerOfA;
  private final List<XtRequest> committed = new ArrayList<>();

  @BeforeAll
  @Timeout(600)
  void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path data) {
    network = OpDevnet.startIn(data);
    sequencerOfA = new SequencerProcess(network.devnet(), A, data);
    sequencerOfA.awaitInSync();
  }

  /** After a held block, a sequencer pauses its votes for up to a minute. */
  @BeforeEach
  void awaitBothInSync() {
    sequencerOfA.awaitInSync();
    var ofB = clientAt(network.sequencer(B)).sequencer();
    Await.within(TestDevnet.LIMIT).until(ofB::report, it -> it.outOfSync().isEmpty());
  }

  @AfterAll
  @Timeout(600)
  void everyXtIsFinalAndL1GivesTheSameChains() {
    try (var running = network;
        var _ = sequencerOfA) {
      if (running != null) {
        running.assertL1GivesTheSameChain(A);
        running.assertL1GivesTheSameChain(B);
        committed.forEach(xt -> running.finalized(xt.id()));
        assertThat(running.slots().suspendedPairs()).isEmpty();
      }
    }
  }

  /** Submits an xT that must be final at the end. */
  XtRequest submit(XtRequest xt) {
    network.submit(xt);
    committed.add(xt);
    return xt;
  }

  /** Its user also offers the legs' nonces to the mempools, as soon as the xT has committed. */
  XtRequest submitGreedily(XtRequest xt) {
    GreedyUser.offerNoncesAfterTheCommit(network, submit(xt));
    return xt;
  }

  XtRequest submit(Demo demo, ChainId from, ChainId to) {
    return submit(network.demos().sign(demo, network.nextUser(), from, to));
  }

  void awaitMined(XtRequest xt) {
    network.awaitMined(xt, A);
    network.awaitMined(xt, B);
  }

  void commitsAnXt() {
    awaitMined(submit(Demo.PINGPONG, A, B));
  }

  Address deployOnA(Bytes code) {
    var creation = Bytecode.creationOf(code);
    var receipt = network.nextUser().transact(network.client(A), Optional.empty(), creation, GAS);
    return receipt.created().orElseThrow();
  }

  /**
   * Signs an xT that calls {@code guard} on A, and then sends a message to B.
   *
   * @param commits if not, the leg on B passes its plan and reverts at the vote, while A votes 1
   */
  XtRequest guardedBy(Address guard, long argument, DevKey user, boolean commits) {
    var relay = ChainSetup.ON_ROLLUPS.relay();
    var labels = List.of(Bytes.of((byte) 1));
    var session = AbiWord.of(committed.size());
    var onA = network.client(A).nextNonce(user.address());
    var onB = network.client(B).nextNonce(user.address());
    var send = RelayContract.send(B, relay, session, labels, Bytes.EMPTY);
    var receive = RelayContract.receiveAll(A, relay, session, labels);
    var input = AbiWord.of(argument).bytes();
    var key = user.signingKey();
    var xt =
        network
            .demos()
            .newXt()
            .add(A, key, DevKey.unsigned(onA, Optional.of(guard), input, GAS))
            .add(A, key, DevKey.unsigned(onA + 1, Optional.of(relay), send, GAS))
            .add(B, key, DevKey.unsigned(onB, Optional.of(relay), receive, GAS));
    if (!commits) {
      xt.add(B, key, UnforeseenFailure.on(network, Rollup.number(1), onB + 1));
    }
    return xt.sign();
  }
}
