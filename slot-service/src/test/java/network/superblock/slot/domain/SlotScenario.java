package network.superblock.slot.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Fixtures;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.slot.domain.SlotEvent.Received;
import network.superblock.slot.domain.SlotEvent.SlotDue;
import network.superblock.slot.domain.scheduling.SlotRules;

/** A story of the leader's table. A follower reads its records along and must agree. */
public final class SlotScenario {

  private final SlotProtocol protocol;
  private SlotState state = SlotLogApplier.beforeFirst(Fixtures.GENESIS_LEDGER);
  private SlotState followed = state;
  private List<SlotRecord> written = List.of();
  private Instant now = Fixtures.SCHEDULE.startOf(Fixtures.SLOT);

  public SlotScenario(SlotRules rules) {
    protocol = new SlotProtocol(rules);
  }

  /** {@link Fixtures#SLOT} is open, and each rollup has an accepted block of this moment. */
  public static SlotScenario opened(SlotRules rules, ChainId... chains) {
    var scenario = new SlotScenario(rules).opens(Fixtures.SLOT, chains);
    for (var chain : chains) {
      scenario.when(Fixtures.accepted(chain, 1, scenario.now));
    }
    return scenario;
  }

  public SlotScenario opens(Slot slot, ChainId... chains) {
    return when(new SlotDue(slot, SlotFixtures.rollups(chains), InputOffsets.NONE));
  }

  public SlotScenario at(Instant next) {
    now = next;
    return this;
  }

  /** A queue that has read the whole log offers the xTs. */
  public SlotScenario whenOffered(XtRequest... xts) {
    return whenOffered(Bundle.of(xts));
  }

  public SlotScenario whenOffered(Bundle bundle) {
    return when(new XtOffer(((SlotState.InSlot) state).openSlot().nextInstance(), bundle));
  }

  public SlotScenario whenVotingTimedOut(InstanceId instance) {
    return when(new SlotEvent.VotingTimedOut(instance));
  }

  public SlotScenario whenCutoverReached(Slot slot) {
    return when(new SlotEvent.CutoverReached(slot));
  }

  public SlotScenario when(ProtocolMessage message) {
    return when(new Received(message));
  }

  SlotScenario when(SlotEvent event) {
    var step = protocol.on(state, event, now);
    state = step.state();
    written = step.effects();
    for (var record : written) {
      followed = SlotLogApplier.apply(followed, record);
    }
    assertThat(logged(followed))
        .as("the state after applying the records")
        .isEqualTo(logged(state));
    return this;
  }

  public SlotScenario then(SlotRecord... expected) {
    assertThat(written).containsExactly(expected);
    return this;
  }

  public SlotScenario thenNothing() {
    return then();
  }

  <S extends SlotState> S endsIn(Class<S> expected) {
    assertThat(state).isInstanceOf(expected);
    return expected.cast(state);
  }

  public List<SlotRecord> written() {
    return written;
  }

  /** The only record of a kind among the last ones. */
  public <R extends SlotRecord> R written(Class<R> kind) {
    assertThat(written).filteredOn(kind::isInstance).hasSize(1);
    return written.stream().filter(kind::isInstance).map(kind::cast).findFirst().orElseThrow();
  }

  public SlotState state() {
    return state;
  }

  public Instant now() {
    return now;
  }

  /** What of a state the log keeps: not the votes, the offers, the verdicts or what L1 said. */
  static List<Object> logged(SlotState state) {
    var ledger = state.ledger();
    var settled =
        ledger.rollups().values().stream().map(rollup -> (Object) rollup.settled()).toList();
    var common =
        List.of(
            ledger.number(),
            ledger.hash(),
            ledger.sealed(),
            ledger.closed(),
            ledger.undecided(),
            ledger.unsettled().entrySet().stream()
                .map(each -> Map.entry(each.getKey(), each.getValue().ids()))
                .toList(),
            settled);
    return switch (state) {
      case SlotState.StartingSlot _ -> common;
      case SlotState.InSlot s ->
          List.of(
              common,
              s.openSlot().nextInstance(),
              s.openSlot().offers().lastStarts(),
              s.running().keySet());
    };
  }
}
