package network.superblock.slot.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Fixtures;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;

/**
 * A rollup with a block a second, whose blocks are accepted at once. It votes, withdraws its vote
 * when a block is due, and is away at times.
 */
final class TestRollup {

  private record Voting(StartSc start, int number, boolean isWithdrawn) {}

  /** The block that holds each xT. */
  final SortedMap<InstanceId, Long> blocks = new TreeMap<>();

  private final ChainId chain;
  private final PublisherWorld world;
  private final Random random;
  private final List<InstanceId> draft = new ArrayList<>();
  private int next;
  private long head;
  private Optional<Voting> voting = Optional.empty();
  private Instant due = Fixtures.GENESIS;
  private Instant awayUntil = Fixtures.GENESIS;

  TestRollup(ChainId chain, PublisherWorld world, Random random) {
    this.chain = chain;
    this.world = world;
    this.random = random;
  }

  void step(boolean faults) {
    if (faults && random.nextInt(3000) == 0) {
      awayUntil = world.now().plusSeconds(random.nextInt(40));
    }
    if (world.now().isBefore(awayUntil)) {
      return;
    }
    while (next < world.log.size()) {
      read(world.log.get(next++));
    }
    if (world.now().isBefore(due)) {
      return;
    }
    // A vote that the publisher may have counted stands for the block that is due.
    if (voting.isPresent()) {
      withdraw(voting.get());
    } else {
      makeBlock();
    }
  }

  private void read(SlotRecord record) {
    switch (record) {
      case StartSc start when start.bundle().concerns(chain) -> vote(start, 1);
      case VoteReleased released
          when released.chain().equals(chain)
              && voting
                  .filter(v -> v.start().instance().equals(released.instance()))
                  .filter(v -> v.number() == released.number().value())
                  .isPresent() -> {
        makeBlock();
        vote(voting.orElseThrow().start(), released.number().value() + 1);
      }
      case Decided decided
          when voting.filter(v -> v.start().instance().equals(decided.instance())).isPresent() -> {
        voting = Optional.empty();
        if (decided.decision().isCommit()) {
          draft.add(decided.instance());
        }
      }
      default -> {}
    }
  }

  private void vote(StartSc start, int number) {
    voting = Optional.of(new Voting(start, number, false));
    var instance = start.instance();
    switch (random.nextInt(20)) {
      case 0 ->
          world.inputs.add(
              Fixtures.votesAgainst(
                  instance, start.bundle().xts().getFirst(), chain, Fixtures.REVERTED));
      case 1 -> world.inputs.add(Fixtures.votesFor(start, chain, number));
      case 2 -> world.inputs.add(Fixtures.rejects(chain, number));
      case 3, 4, 5, 6, 7 -> {
        world.inputs.add(Fixtures.accepts(instance, chain, number));
        world.inputs.add(Fixtures.votesFor(start, chain, number));
      }
      default -> {
        world.inputs.add(Fixtures.votesFor(start, chain, number));
        world.inputs.add(Fixtures.accepts(instance, chain, number));
      }
    }
  }

  private void withdraw(Voting open) {
    if (open.isWithdrawn()) {
      return;
    }
    world.inputs.add(Fixtures.withdraws(open.start().instance(), chain, open.number()));
    voting = Optional.of(new Voting(open.start(), open.number(), true));
  }

  private void makeBlock() {
    due = world.now().plus(Duration.ofSeconds(1));
    head++;
    for (var xt : draft) {
      blocks.put(xt, head);
    }
    world.inputs.add(Fixtures.accepted(chain, head, world.now(), draft.toArray(InstanceId[]::new)));
    draft.clear();
  }
}
