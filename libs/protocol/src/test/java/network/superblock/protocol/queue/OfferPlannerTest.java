package network.superblock.protocol.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.XtWithdrawal;
import network.superblock.protocol.message.slot.Lane;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.queue.OfferPlanner.MarkedOffer;
import network.superblock.protocol.queue.OfferWindow.WaitingXt;
import org.junit.jupiter.api.Test;

class OfferPlannerTest {

  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final Slot SLOT = new Slot(3);
  private static final OfferRules RULES = new OfferRules(4, 2, Duration.ofSeconds(30));
  private static final XtRequest XT =
      new XtRequest(
          Stream.of(new ChainId(1), new ChainId(2))
              .map(chain -> new TransactionRequest(chain, List.of(Bytes.fromHex("aa"))))
              .toList());
  private static final XtOffer OFFER =
      new XtOffer(SLOT, 0, XT, XT.id(), 1, NOW, NOW.plusSeconds(60), List.of(), Lane.ESTABLISHED);

  private final StoreOfOneXt store = new StoreOfOneXt();
  private OfferPlanner planner = new OfferPlanner(RULES, store);

  @Test
  void offersNothingUntilTheHaltSwitchIsReadAndOpen() {
    assertThat(due(XtTraffic.NOT_READ_YET)).isEmpty();
    assertThat(due(XtTraffic.HALTED)).isEmpty();
    assertThat(store.isMarked).isFalse();

    assertThat(due(XtTraffic.OPEN)).containsExactly(OFFER);
    assertThat(due(XtTraffic.OPEN)).isEmpty();
  }

  @Test
  void aHaltWithdrawsEachOfferOnce() {
    due(XtTraffic.OPEN);

    assertThat(due(XtTraffic.HALTED)).containsExactly(new XtWithdrawal(SLOT, XT.id()));
    assertThat(due(XtTraffic.HALTED)).isEmpty();
  }

  @Test
  void sendsTheMarkedOffersAgainAfterAFailedWriteAndAfterATakeover() {
    due(XtTraffic.OPEN);

    planner.writeFailed();
    assertThat(due(XtTraffic.OPEN)).containsExactly(OFFER);

    planner = new OfferPlanner(RULES, store);
    assertThat(due(XtTraffic.NOT_READ_YET)).isEmpty();
    assertThat(due(XtTraffic.OPEN)).containsExactly(OFFER);
  }

  @Test
  void aNewLeaderDuringAHaltWithdrawsWhatTheOldOneOffered() {
    due(XtTraffic.OPEN);

    planner = new OfferPlanner(RULES, store);
    assertThat(due(XtTraffic.HALTED)).containsExactly(new XtWithdrawal(SLOT, XT.id()));
  }

  @Test
  void offersANewcomerOnlyAfterItsSimulation() {
    store.lane = Lane.NEWCOMER;

    assertThat(due(XtTraffic.OPEN)).isEmpty();
    assertThat(planner.takeSimulations()).containsExactly(XT.id());
    assertThat(due(XtTraffic.OPEN)).isEmpty();
    assertThat(planner.takeSimulations()).isEmpty();

    planner.simulated(XT.id(), Optional.empty(), NOW);
    assertThat(due(XtTraffic.OPEN)).containsExactly(OFFER);
  }

  @Test
  void aFailedSimulationAbortsTheXtAndPausesTheNextOne() {
    store.lane = Lane.NEWCOMER;
    var reason = new Decision.AbortReason.MailboxMismatch(new ChainId(1), new ChainId(2));
    var open = new OpenSlot(SLOT, XT.chains());
    due(XtTraffic.OPEN);
    planner.takeSimulations();

    planner.simulated(XT.id(), Optional.of(reason), NOW.plusMillis(100));

    assertThat(store.aborted).containsExactly(XT.id());
    // This store lists the same xT again, as if it were the next one.
    assertThat(planner.due(open, XtTraffic.OPEN, NOW.plusMillis(399))).isEmpty();
    assertThat(planner.takeSimulations()).isEmpty();
    assertThat(planner.due(open, XtTraffic.OPEN, NOW.plusMillis(400))).isEmpty();
    assertThat(planner.takeSimulations()).hasSize(1);
  }

  private List<ProtocolMessage> due(XtTraffic traffic) {
    return planner.due(new OpenSlot(SLOT, XT.chains()), traffic, NOW);
  }

  private static final class StoreOfOneXt implements OfferPlanner.Store {

    final List<XtId> aborted = new ArrayList<>();
    Lane lane = Lane.ESTABLISHED;
    boolean isMarked;

    @Override
    public List<MarkedOffer> offered(Slot slot) {
      return isMarked ? List.of(new MarkedOffer(OFFER, true)) : List.of();
    }

    @Override
    public List<XtId> toWithdraw(Slot slot, boolean all) {
      return isMarked && all ? List.of(XT.id()) : List.of();
    }

    @Override
    public List<WaitingXt> candidates(List<OfferPlanner.Room> rooms, Instant now) {
      return isMarked
          ? List.of()
          : List.of(new WaitingXt(XT.id(), 1, XT.chains(), NOW, lane, false));
    }

    @Override
    public void abort(XtId xt, Decision.AbortReason reason, Instant now) {
      aborted.add(xt);
    }

    @Override
    public List<MarkedOffer> mark(List<XtId> xts, Slot slot) {
      isMarked = true;
      return offered(slot);
    }
  }
}
