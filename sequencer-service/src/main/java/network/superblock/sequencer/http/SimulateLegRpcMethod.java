package network.superblock.sequencer.http;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.VoteRefusal;
import network.superblock.protocol.scp.Leg;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.sequencer.BlockClock;
import network.superblock.protocol.sequencer.ClientAnswer;
import network.superblock.protocol.sequencer.ClientOrder;
import network.superblock.protocol.sequencer.TopXt;
import network.superblock.sequencer.building.BlockBuilder;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulatedLeg;
import network.superblock.service.simulation.SimulationJson;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Answers the JSON-RPC method that simulates a leg for a user. It keeps nothing of the result. */
@Component
final class SimulateLegRpcMethod {

  private static final int AT_A_TIME = 4;
  private static final InstanceId NEVER = new InstanceId(new Slot(0), new SequenceNumber(0));
  private static final XtId NOBODYS = new XtId(Hash32.ZERO);

  /** A new block may arrive during a simulation, and that says nothing about the leg. */
  private static final Retry ON_NEWER_HEAD =
      Retry.of(
          "simulation",
          RetryConfig.custom()
              .waitDuration(Duration.ZERO)
              .retryOnResult(ClientAnswer.HeadIs.class::isInstance)
              .retryOnException(_ -> false)
              .build());

  private final BlockBuilder builder;
  private final BlockClock blockClock;
  private final ChainId chain;
  private final InstantSource clock;
  private final Semaphore free = new Semaphore(AT_A_TIME);

  SimulateLegRpcMethod(
      BlockBuilder builder, BlockClock blockClock, ChainId chain, InstantSource clock) {
    this.builder = builder;
    this.blockClock = blockClock;
    this.chain = chain;
    this.clock = clock;
  }

  /**
   * Executes the question's leg on the head.
   *
   * @throws JsonRpcException if too many simulations are running
   */
  JsonNode answer(SimulateLegRequest question) {
    if (!free.tryAcquire()) {
      throw JsonRpcException.limitExceeded("too many simulations are running");
    }
    try {
      return SimulationJson.write(new SimulatedLeg(result(question), List.of()));
    } finally {
      free.release();
    }
  }

  private SimulationResult result(SimulateLegRequest question) {
    return switch (ON_NEWER_HEAD.executeSupplier(() -> buildOnHead(question))) {
      case ClientAnswer.Built built -> built.results().getFirst();
      case ClientAnswer.TopRefused refused -> new SimulationResult.Failed(refused.refusal());
      case ClientAnswer.Failed failed -> failed(failed.detail());
      case ClientAnswer.HeadIs _ -> failed("the head moved meanwhile; ask again");
      case ClientAnswer.ParentMissing _, ClientAnswer.BlockRead _, ClientAnswer.NoBlock _ ->
          throw new IllegalStateException("no answer to a build");
    };
  }

  private ClientAnswer buildOnHead(SimulateLegRequest question) {
    var head = builder.head();
    var attributes = blockClock.after(head.head(), head.timestamp(), clock.instant());
    var leg = new Leg(NEVER, NOBODYS, chain, Collections.emptySortedSet(), question.transactions());
    var top = List.of(new TopXt(leg, question.inbox()));
    return builder.carryOut(new ClientOrder.Build(attributes, top, new ClientOrder.Pool.Empty()));
  }

  private static SimulationResult failed(String detail) {
    return new SimulationResult.Failed(new VoteRefusal(VoteRefusal.Cause.NODE_UNAVAILABLE, detail));
  }
}
