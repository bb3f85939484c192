package network.superblock.sequencer.http;

import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import network.superblock.protocol.sequencer.clock.BlockClock;
import network.superblock.sequencer.building.CoordinatorAccount;
import network.superblock.sequencer.building.LegSimulator;
import network.superblock.sequencer.calls.PublicClient;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulatedLeg.NextBlock;
import network.superblock.service.simulation.SimulationJson;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Answers the JSON-RPC method that simulates a leg. It keeps nothing of the result. The caller
 * limits how many simulations run at a time.
 */
@Component
final class SimulateLegRpcMethod {

  /** A due block usually needs this long to become the head. */
  private static final Duration ADOPTION = Duration.ofMillis(50);

  /** A simulation may last 20 s. A client keeps the state of at least 128 blocks. */
  private static final int REMEMBERED = 24;

  private record Block(BlockHeader parent, BlockAttributes attributes) {}

  private final SequencedMap<NextBlock, Block> recent = new LinkedHashMap<>();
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

  /**
   * Executes the question's leg in the block that it names, or on the head. If it might not end
   * before the next block is due, and would run on the client that builds that block, it waits for
   * the block. It waits only once.
   *
   * @throws network.superblock.service.lifecycle.UnavailableException if the client cannot simulate
   */
  JsonNode answer(SimulateLegRequest question) {
    var client = clients.forExecution();
    var head = client.head();
    var left = Duration.between(clock.instant(), after(head).timestamp());
    var longest = LegBudget.longestExecution(LegSimulator.mostGasOf(question));
    if (!clients.hasSecondClient() && left.compareTo(longest) < 0) {
      pause.accept(left.isNegative() ? ADOPTION : left.plus(ADOPTION));
      head = client.head();
    }
    var block = blockFor(question, head);
    var answer =
        new LegSimulator(client, coordinator, block.parent(), block.attributes(), question).run();
    return SimulationJson.write(answer.in(block.parent().hash(), block.attributes().timestamp()));
  }

  private synchronized Block blockFor(SimulateLegRequest question, BlockHeader head) {
    var oldest = head.number().value() - REMEMBERED;
    recent.values().removeIf(block -> block.parent().number().value() < oldest);
    var named = question.block().map(recent::get);
    if (named.isPresent()) {
      return named.get();
    }
    var next = new Block(head, after(head));
    recent.put(new NextBlock(head.hash(), next.attributes().timestamp().getEpochSecond()), next);
    if (recent.size() > REMEMBERED) {
      recent.pollFirstEntry();
    }
    return next;
  }

  private BlockAttributes after(BlockHeader head) {
    return blockClock.after(head.ref(), head.timestamp(), clock.instant());
  }
}
