package network.superblock.sequencer.http;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.simulation.LegSimulator;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import network.superblock.protocol.sequencer.clock.BlockClock;
import network.superblock.sequencer.building.CoordinatorAccount;
import network.superblock.sequencer.calls.PublicClient;
import network.superblock.service.simulation.AnnouncedBlock;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationJson;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Answers the queue's planner. It announces the next block, and runs the rounds of a rollup that
 * has no planning node of the publisher. The caller limits how many rounds run at a time.
 */
@Component
final class SimulateLegRpcMethod {

  /** A due block usually needs this long to become the head. */
  private static final Duration ADOPTION = Duration.ofMillis(50);

  private final PublicClient clients;
  private final CoordinatorAccount coordinator;
  private final BlockClock blockClock;
  private final InstantSource clock;
  private final Consumer<Duration> pause;

  @Autowired
  SimulateLegRpcMethod(
      PublicClient clients,
      CoordinatorAccount coordinator,
      BlockClock blockClock,
      InstantSource clock) {
    this(clients, coordinator, blockClock, clock, time -> LockSupport.parkNanos(time.toNanos()));
  }

  SimulateLegRpcMethod(
      PublicClient clients,
      CoordinatorAccount coordinator,
      BlockClock blockClock,
      InstantSource clock,
      Consumer<Duration> pause) {
    this.clients = clients;
    this.coordinator = coordinator;
    this.blockClock = blockClock;
    this.clock = clock;
    this.pause = pause;
  }

  /** Returns the {@link AnnouncedBlock} that follows the client's head. */
  JsonNode nextBlock(ExecutionClient client) {
    var head = client.head();
    var next = client.expectedAttributes(head, after(head));
    return SimulationJson.write(coordinator.announce(next, client.blockStart(head, next)));
  }

  /**
   * Runs a round. If it might not end before the next block is due, and would run on the client
   * that builds that block, it waits for the block. It waits only once.
   *
   * @throws JsonRpcException if the request names another chain, or a parent that this one lacks
   * @throws network.superblock.service.lifecycle.UnavailableException if the client cannot simulate
   */
  JsonNode answer(SimulateLegRequest question) {
    var client = clients.forExecution();
    var head = client.head();
    requireOwnParent(client, head, question);
    var left = Duration.between(clock.instant(), after(head).timestamp());
    var longest = LegBudget.longestExecution(LegSimulator.mostGasOf(question));
    if (!clients.hasSecondClient() && left.compareTo(longest) < 0) {
      pause.accept(left.isNegative() ? ADOPTION : left.plus(ADOPTION));
    }
    var block = client.simulation(question.block());
    return SimulationJson.write(new LegSimulator(block, coordinator.mailbox(), question).run());
  }

  /** With a false number, BLOCKHASH would walk the whole chain back for 20 gas. */
  private void requireOwnParent(
      ExecutionClient client, BlockHeader head, SimulateLegRequest question) {
    var parent = question.block().parent();
    var isKnown =
        parent.equals(head.ref())
            || client.block(parent.number()).map(BlockHeader::ref).equals(Optional.of(parent));
    if (!isKnown || !question.round().chain().equals(coordinator.chain())) {
      throw JsonRpcException.refused(
          "this chain does not have the block's parent; ask " + AnnouncedBlock.METHOD + " again");
    }
  }

  private BlockAttributes after(BlockHeader head) {
    return blockClock.after(head.ref(), head.timestamp(), clock.instant());
  }
}
