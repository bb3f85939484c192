package network.superblock.preconfirmation;

import static network.superblock.preconfirmation.Samples.KEY;
import static network.superblock.preconfirmation.Samples.OTHER_KEY;
import static network.superblock.preconfirmation.Samples.chain;
import static network.superblock.preconfirmation.Samples.hash;
import static network.superblock.preconfirmation.Samples.preconfirmation;
import static network.superblock.preconfirmation.Samples.signed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.api.SdkEvent.Origin;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.lookahead.Lookahead;
import network.superblock.preconfirmation.lookahead.NoopLookahead;
import network.superblock.preconfirmation.lookahead.SlotAssignment;
import network.superblock.preconfirmation.signature.SignerRecovery;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.preconfirmation.storage.Faults;
import network.superblock.preconfirmation.storage.KnownCommitment;
import network.superblock.preconfirmation.storage.MemoryStorage;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import network.superblock.preconfirmation.validation.CommitmentRules;
import network.superblock.preconfirmation.validation.LinkRule;
import network.superblock.preconfirmation.validation.ValidationOutcome;
import network.superblock.preconfirmation.validation.ValidationReason;
import org.junit.jupiter.api.Test;

/** Tests what is kept, in which order, and what a failure may cost. */
class CommitmentImporterTest {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final Lookahead ANYTIME = new NoopLookahead(KEY.address());
  private static final SdkConfig CONFIG = SdkConfig.forChain(Samples.CHAIN, Samples.SLASHER);
  private static final PeerId PEER = Identity.generate().peerId();

  private final PreconfirmationStorage real = new MemoryStorage(CONFIG.caches());
  private final EventBus bus = new EventBus(4096);
  private final EventSubscription told = bus.subscribe();
  private Lookahead lookahead = ANYTIME;
  private Instant now = NOW;

  @Test
  void aChainGoesOnWhenEthereumHasFinalizedTheBlockOfALostCommitment() {
    var secondsToFinality = 20 * 60;
    var blocks = chain(1 + secondsToFinality);
    var importer = importer(real);
    confirmZero(importer);
    for (var block : blocks.subList(1, blocks.size())) {
      gossip(importer, block);
      now = now.plusSeconds(1);
    }
    assertThat(kept()).isEmpty();

    importer.confirm(ConfirmedTip.at(1));

    assertThat(real.head().blockNumber()).isEqualTo(UInt256.of(blocks.size()));
  }

  @Test
  void aChildWhoseStoringFailsIsKeptLater() {
    var blocks = chain(3);
    var importer = importer(Faults.onceIn("storeCommitment", 2).in(real));
    confirmZero(importer);
    gossip(importer, blocks.get(2));
    gossip(importer, blocks.get(1));
    gossip(importer, blocks.get(0));
    importer.housekeep();
    assertThat(kept()).containsExactlyElementsOf(blocks);
    assertThat(acceptances()).as("each once, in order").containsExactlyElementsOf(blocks);
  }

  @Test
  void aChildIsReleasedThoughTheProcessEndedBeforeValidatingIt() {
    var blocks = chain(2);
    var importer = importer(real);
    confirmZero(importer);
    gossip(importer, blocks.get(1));
    // The parent is kept, and the process ends before it looks for children.
    real.storeCommitment(known(blocks.get(0)));
    importer(real).housekeep();
    assertThat(kept()).containsExactlyElementsOf(blocks);
  }

  @Test
  void whatAForgerSignedDoesNotKeepTheGenuineOneOut() {
    lookahead = (_, _) -> new SlotAssignment.Unknown();
    var importer = importer(real);
    confirmZero(importer);
    var genuine = chain(1).getFirst();
    gossip(importer, signed(genuine.preconfirmation(), OTHER_KEY));
    gossip(importer, genuine);
    lookahead = ANYTIME;
    importer.housekeep();
    assertThat(kept()).containsExactly(genuine);
  }

  @Test
  void whatWasNotKeptBindsNobody() {
    var importer = importer(Faults.onceIn("storeCommitment", 1).in(real));
    confirmZero(importer);
    var lost = chain(1).getFirst();
    assertThatThrownBy(() -> gossip(importer, lost)).isInstanceOf(SdkException.Storage.class);
    var rival = signed(preconfirmation(1, hash(8)), KEY);
    assertThat(gossip(importer, rival).isValid()).isTrue();
    assertThat(kept()).containsExactly(rival);
  }

  @Test
  void aFailedReorganisationLosesNothing() {
    var blocks = chain(5);
    for (var n = 1; n < 40; n++) {
      var storage = new MemoryStorage(CONFIG.caches());
      confirmZero(importer(storage));
      for (var block : blocks) {
        gossip(importer(storage), block);
      }
      var faults = Faults.once(n, Faults.Fate.NOT_DONE);
      try {
        importer(faults.in(storage)).reorganise(UInt256.of(2));
      } catch (SdkException.Storage _) {
        assertThat(faults.calls()).isEqualTo(n);
      }
      assertThat(keptIn(storage)).as("call %d failed", n).containsExactlyElementsOf(blocks);
      assertThat(storage.head().blockNumber()).isEqualTo(UInt256.of(5));
    }
  }

  @Test
  void whatCannotBeValidatedAfterAReorganisationWaits() {
    var blocks = chain(4);
    var importer = importer(real);
    confirmZero(importer);
    for (var block : blocks) {
      gossip(importer, block);
    }
    lookahead = (_, _) -> new SlotAssignment.Unknown();
    importer.reorganise(UInt256.of(3));
    assertThat(kept()).containsExactlyElementsOf(blocks.subList(0, 2));
    assertThat(real.head().blockNumber()).isEqualTo(UInt256.of(2));
    lookahead = ANYTIME;
    importer.housekeep();
    assertThat(kept()).containsExactlyElementsOf(blocks);
    assertThat(real.head().blockNumber()).isEqualTo(UInt256.of(4));
  }

  @Test
  void aReorganisationTellsTheHeadAndRepeatsNothing() {
    var blocks = chain(4);
    var importer = importer(real);
    confirmZero(importer);
    for (var block : blocks) {
      gossip(importer, block);
    }
    var fourth = UInt256.of(1_000_004);
    lookahead =
        (time, end) ->
            time.equals(fourth) ? new SlotAssignment.Impossible() : ANYTIME.assignmentOf(time, end);
    importer.reorganise(UInt256.of(2));
    assertThat(kept()).containsExactlyElementsOf(blocks.subList(0, 3));
    assertThat(acceptances()).containsExactlyElementsOf(blocks);
    assertThat(drained.stream().filter(SdkEvent.HeadChanged.class::isInstance).toList())
        .endsWith(new SdkEvent.HeadChanged(PreconfHead.of(blocks.get(2).preconfirmation())));
  }

  @Test
  void theProofOfAnEquivocationOutlivesTheFirstPromise() {
    var first = chain(1).getFirst();
    var importer = importer(real);
    confirmZero(importer);
    gossip(importer, first);
    lookahead = (_, _) -> new SlotAssignment.Impossible();
    importer.reorganise(UInt256.of(1));
    lookahead = ANYTIME;
    assertThat(kept()).isEmpty();
    var rival = signed(preconfirmation(1, hash(8)), KEY);
    assertThat(gossip(importer, rival).reason()).isEqualTo(ValidationReason.EQUIVOCATION);
    assertThat(real.evidence(10))
        .extracting(proof -> List.of(proof.first(), proof.second()))
        .containsExactly(List.of(first, rival));
  }

  @Test
  void manyThatNeverGetAScheduleDoNotHideTheOneThatDoes() {
    lookahead = (_, _) -> new SlotAssignment.Unknown();
    var importer = importer(real);
    confirmZero(importer);
    var genuine = chain(1).getFirst();
    for (var i = 0; i < 300; i++) {
      gossip(importer, signed(preconfirmation(1, hash(i)), OTHER_KEY));
    }
    gossip(importer, signed(preconfirmation(1, Samples.GENESIS), KEY));
    lookahead = (time, end) -> new SlotAssignment.Unknown();
    var end = genuine.preconfirmation().submissionWindowEnd();
    var late = signed(preconfirmation(2, genuine.preconfirmation().hash()), KEY);
    gossip(importer, late);
    lookahead =
        (time, _) ->
            time.equals(late.preconfirmation().timestamp())
                ? new SlotAssignment.Known(KEY.address(), end)
                : new SlotAssignment.Unknown();
    real.storeCommitment(known(genuine));
    for (var i = 0; i < 3; i++) {
      importer.housekeep();
    }
    assertThat(kept()).containsExactly(genuine, late);
  }

  @Test
  void aFailureBehindACommitmentDoesNotUndoItsAcceptance() {
    var blocks = chain(2);
    var importer = importer(Faults.onceIn("pendingChildren", 1).in(real));
    confirmZero(importer);
    gossip(importer, blocks.get(1));
    assertThat(gossip(importer, blocks.get(0)).isValid()).isTrue();
    importer.housekeep();
    assertThat(kept()).containsExactlyElementsOf(blocks);
  }

  @Test
  void aCommitmentThatCameASecondWayIsToldOnce() {
    var block = chain(1).getFirst();
    lookahead = (_, _) -> new SlotAssignment.Unknown();
    var importer = importer(real);
    confirmZero(importer);
    gossip(importer, block);
    lookahead = ANYTIME;
    gossip(importer, block);
    importer.housekeep();
    assertThat(acceptances()).containsExactly(block);
    assertThat(real.size().pending()).isZero();
  }

  private final List<SdkEvent> drained = new ArrayList<>();

  private List<SignedCommitment> acceptances() {
    try {
      for (var event = told.nextEvent(Duration.ZERO);
          event.isPresent();
          event = told.nextEvent(Duration.ZERO)) {
        drained.add(event.get());
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    return drained.stream()
        .filter(SdkEvent.CommitmentAccepted.class::isInstance)
        .map(event -> ((SdkEvent.CommitmentAccepted) event).commitment().signed())
        .toList();
  }

  private List<SignedCommitment> kept() {
    return keptIn(real);
  }

  private static List<SignedCommitment> keptIn(PreconfirmationStorage storage) {
    return storage.commitments(UInt256.ZERO, 100).stream().map(KnownCommitment::signed).toList();
  }

  private CommitmentImporter importer(PreconfirmationStorage storage) {
    Lookahead current = (time, end) -> lookahead.assignmentOf(time, end);
    var rules = new CommitmentRules(CONFIG, current, LinkRule.DEFAULT, () -> now);
    return new CommitmentImporter(rules, storage, bus, () -> now, CONFIG.caches().pendingTtl());
  }

  private static void confirmZero(CommitmentImporter importer) {
    importer.confirm(ConfirmedTip.at(0));
  }

  private static ValidationOutcome gossip(CommitmentImporter importer, SignedCommitment signed) {
    var recovered = (SignerRecovery.Signed) Samples.SIGNATURES.recover(signed);
    return importer.commitment(recovered, Optional.of(PEER), Origin.GOSSIP);
  }

  private static KnownCommitment known(SignedCommitment signed) {
    return KnownCommitment.of(KEY.address(), signed);
  }
}
