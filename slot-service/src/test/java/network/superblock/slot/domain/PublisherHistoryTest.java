package network.superblock.slot.domain;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Fixtures;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.slot.domain.PublisherInput.InputRead;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two replicas of the publisher that crash, lose appends and stand still, with rollups that vote,
 * withdraw and stay away. One seed, one history; {@code -Dseed=...} repeats it.
 */
class PublisherHistoryTest {

  private static final List<ChainId> CHAINS =
      List.of(Fixtures.A, Fixtures.B, Fixtures.C, new ChainId(7));

  static LongStream seeds() {
    var seed = Long.getLong("seed");
    return seed == null ? LongStream.range(0, 15) : LongStream.of(seed);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everyHistoryIsSafe(long seed) {
    var history = new History(new Random(seed));
    history.run(Duration.ofMinutes(2), true);
    history.run(Duration.ofMinutes(1), false);
    history.verifyLog();
    history.verifyNewLeaderKnowsAsMuch();
  }

  private static final class History {

    private final PublisherWorld world =
        new PublisherWorld(
            SlotFixtures.RULES,
            _ -> Optional.of(SlotFixtures.rollups(CHAINS.toArray(ChainId[]::new))));
    private final SortedMap<ChainId, TestRollup> rollups = new TreeMap<>();
    private final Random random;
    private final SortedMap<XtId, XtRequest> xts = new TreeMap<>();
    private Optional<InstanceId> earliest = Optional.empty();
    private int read;

    History(Random random) {
      this.random = random;
      for (var chain : CHAINS) {
        rollups.put(chain, new TestRollup(chain, world, random));
      }
      world.start("one");
      world.start("two");
    }

    void run(Duration time, boolean faults) {
      for (var replica : world.replicas.values()) {
        replica.isPaused = false;
        replica.appendsOnly = Optional.empty();
      }
      for (var end = world.now().plus(time); world.now().isBefore(end); ) {
        if (faults) {
          disturb();
        }
        offer();
        rollups.values().forEach(rollup -> rollup.step(faults));
        world.run(Duration.ofMillis(50));
      }
    }

    private void disturb() {
      var name = random.nextBoolean() ? "one" : "two";
      var replica = requireNonNull(world.replicas.get(name));
      switch (random.nextInt(800)) {
        case 0 -> world.start(name);
        case 1, 2 -> replica.isPaused = true;
        case 3, 4, 5, 6, 7, 8 -> replica.isPaused = false;
        case 9 -> replica.appendsOnly = Optional.of(random.nextInt(4));
        case 10, 11, 12, 13 -> replica.appendsOnly = Optional.empty();
        default -> {}
      }
    }

    /**
     * As the queue does it: again after a decision that lets the xT run again, or in a new slot.
     */
    private void offer() {
      if (random.nextInt(5) == 0) {
        var chains = new ArrayList<>(CHAINS);
        while (chains.size() > 2 + random.nextInt(2)) {
          chains.remove(random.nextInt(chains.size()));
        }
        var xt = Fixtures.xt("xt " + xts.size(), chains.toArray(ChainId[]::new));
        xts.put(xt.id(), xt);
        offer(xt.id());
      }
      for (; read < world.log.size(); read++) {
        switch (world.log.get(read)) {
          case Opens opens -> earliest = Optional.of(Fixtures.instance(opens.slot(), 0));
          case StartSc(var started, _, _) ->
              earliest = Optional.of(new InstanceId(started.slot(), started.sequence().next()));
          case Decided(_, var ids, Decision.Abort(var reason, _))
              when ids.size() == 1 && reason.mayRunAgain() ->
              offer(ids.getFirst());
          default -> {}
        }
      }
    }

    /** Perhaps more than once. */
    private void offer(XtId id) {
      if (earliest.isEmpty()) {
        return;
      }
      var offer = new XtOffer(earliest.get(), Bundle.of(requireNonNull(xts.get(id))));
      for (var copies = random.nextInt(3); copies >= 0; copies--) {
        world.inputs.add(offer);
      }
    }

    void verifyLog() {
      var running = new TreeSet<InstanceId>();
      var committed = new TreeMap<InstanceId, Decided>();
      Set<XtId> committedOnce = new HashSet<>();
      var released = new TreeMap<InstanceId, SortedMap<ChainId, VoteNumber>>();
      var settled = new TreeMap<ChainId, Long>();
      var unsettled = new TreeSet<InstanceId>();
      var superblock = Fixtures.GENESIS_LEDGER.hash();
      long number = 0;
      var sealed = new Slot(0);
      for (var record : world.log) {
        switch (record) {
          case StartSc start -> assertThat(running.add(start.instance())).isTrue();
          case VoteReleased r ->
              released
                  .computeIfAbsent(r.instance(), _ -> new TreeMap<>())
                  .put(r.chain(), r.number());
          case Decided d -> {
            assertThat(running.remove(d.instance())).as("one decision for each instance").isTrue();
            if (d.decision() instanceof Decision.Commit(var votes)) {
              for (var xt : d.xts()) {
                assertThat(committedOnce.add(xt)).as("an xT is decided 1 once").isTrue();
              }
              committed.put(d.instance(), d);
              unsettled.add(d.instance());
              released
                  .getOrDefault(d.instance(), new TreeMap<>())
                  .forEach((chain, withdrawn) ->
                      assertThat(requireNonNull(votes.get(chain)).number())
                          .isGreaterThan(withdrawn));
            }
          }
          case RequestSeal seal -> {
            assertThat(running).isEmpty();
            assertThat(seal.slot()).isGreaterThan(sealed);
            sealed = seal.slot();
          }
          case SlotClosed(_, Outcome.Built built, _) -> {
            assertThat(built.number().value()).isEqualTo(++number);
            assertThat(built.parentHash()).isEqualTo(superblock);
            superblock = built.hash();
            built
                .heads()
                .forEach((chain, head) -> {
                  var before = settled.put(chain, head.number().value());
                  if (before != null) {
                    assertThat(head.number().value()).isGreaterThan(before);
                  }
                });
            for (var xt : committed.entrySet()) {
              var isSettled =
                  !unsettled.contains(xt.getKey()) || built.xts().containsKey(xt.getKey());
              for (var chain : votesOf(xt.getValue()).keySet()) {
                assertThat(
                        requireNonNull(rollups.get(chain))
                                .blocks
                                .getOrDefault(xt.getKey(), Long.MAX_VALUE)
                            <= settled.getOrDefault(chain, 0L))
                    .as("%s on chain %s is settled as everywhere", xt.getKey(), chain)
                    .isEqualTo(isSettled);
              }
            }
            unsettled.removeAll(built.xts().keySet());
          }
          default -> {}
        }
      }
      assertThat(committed).hasSizeGreaterThan(20);
      var last = sealed;
      assertThat(unsettled).as("old unsettled xTs").allMatch(xt -> !last.isAfter(xt.slot()));
    }

    private static SortedMap<ChainId, Decision.CountedVote> votesOf(Decided decided) {
      return ((Decision.Commit) decided.decision()).votes();
    }

    /** A replica that applies the log and reads the inputs again has the leader's ledger. */
    void verifyNewLeaderKnowsAsMuch() {
      world.run(Duration.ofMillis(200));
      var openings = world.logged(Opens.class);
      var last = openings.getLast();
      var state = SlotLogApplier.startingWith(last);
      for (var record : world.log.subList(world.log.lastIndexOf(last) + 1, world.log.size())) {
        state = SlotLogApplier.apply(state, record);
      }
      var from = last.opening().inputs();
      var leader =
          new SlotDriver(SlotFixtures.RULES, _ -> Optional.empty(), state, from, world.now());
      for (var i = Math.toIntExact(PublisherWorld.next(from)); i < world.inputs.size(); i++) {
        leader.read(
            new InputRead(new Term(0), PublisherWorld.PARTITION, i, world.inputs.get(i)),
            world.now());
      }
      var expected = world.leader().orElseThrow().publisher.state().ledger().toLedger();
      assertThat(leader.state().ledger().toLedger()).isEqualTo(expected);
    }
  }
}
