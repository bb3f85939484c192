package network.superblock.sequencer;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.sequencer.disk.BlockJournalFiles;
import network.superblock.sequencer.disk.TerminationNoteFile;
import network.superblock.sequencer.domain.Sequencer;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.kafka.SequencerWriter;
import network.superblock.sequencer.partners.PartnerClient;
import network.superblock.sequencer.partners.PartnerRequests;
import network.superblock.sequencer.status.SequencerMonitor;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.inbox.Inbox;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds the sequencer one input at a time and carries out its effects. It never waits for Kafka or
 * for the execution client. Confined to the inbox's thread.
 */
final class SequencerLoop {

  private static final Logger log = LoggerFactory.getLogger(SequencerLoop.class);

  private final Sequencer sequencer;
  private final BlockSource source;
  private final Inbox<SequencerInput> inbox;
  private final BiConsumer<Long, ClientCommand> client;
  private final BlockJournalFiles journal;
  private final SequencerWriter outbox;
  private final TerminationNoteFile note;
  private final PartnerClient partners;
  private final PartnerRequests requests;
  private final InstantSource clock;
  private final SequencerMonitor monitor;
  private Instant nextTick = Instant.MAX;
  private boolean isLeaving;
  private boolean isStopping;
  private final CompletableFuture<Boolean> drained = new CompletableFuture<>();

  SequencerLoop(
      Sequencer sequencer,
      BlockSource source,
      Inbox<SequencerInput> inbox,
      BiConsumer<Long, ClientCommand> client,
      BlockJournalFiles journal,
      SequencerWriter outbox,
      TerminationNoteFile note,
      PartnerClient partners,
      PartnerRequests requests,
      InstantSource clock,
      SequencerMonitor monitor) {
    this.sequencer = sequencer;
    this.source = source;
    this.inbox = inbox;
    this.client = client;
    this.journal = journal;
    this.outbox = outbox;
    this.note = note;
    this.partners = partners;
    this.requests = requests;
    this.clock = clock;
    this.monitor = monitor;
  }

  /**
   * Stops voting, and waits until all committed xTs are in accepted blocks. Must not be called from
   * the inbox's thread.
   *
   * @return false if that takes longer than {@code timeout}, or if the loop has failed
   */
  boolean drain(Duration timeout) {
    var _ = inbox.ended().thenRun(() -> drained.complete(false));
    inbox.at(clock.instant(), new SequencerInput.Stopping());
    return drained.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS).join();
  }

  void accept(List<SequencerInput> batch) {
    for (var input : batch) {
      if (input instanceof SequencerInput.Ticked) {
        nextTick = Instant.MAX;
      }
      if (input instanceof SequencerInput.LeavingChanged changed) {
        isLeaving = changed.isLeaving();
      }
      isStopping |= input instanceof SequencerInput.Stopping;
      if (input instanceof SequencerInput.SlotRecordRead(var record)) {
        Failpoints.reach("sequencer.read", List.of(record));
      }
      if (input instanceof SequencerInput.NextBlockPlanned(var next)) {
        monitor.planned(next);
      }
      var now = clock.instant();
      sequencer.on(input, now).forEach(effect -> execute(effect, now));
      outbox.flush();
    }
    var now = clock.instant();
    source.needsClientsBlock(sequencer.needsClientsBlock());
    monitor.setStatus(sequencer.status(now), now);
    if (isLeaving && sequencer.mayLeave()) {
      source.mayLeave();
    }
    if (isStopping && (sequencer.mayLeave() || !sequencer.holdsClaim())) {
      drained.complete(true);
    }
    sequencer
        .wakeAt()
        .filter(nextTick::isAfter)
        .ifPresent(at -> {
          nextTick = at;
          inbox.at(at, new SequencerInput.Ticked());
        });
  }

  private static boolean isForCommittedXts(ClientCommand command) {
    return (command instanceof ClientCommand.Build(_, var top, ClientCommand.Pool.Mempool _)
            && !top.isEmpty())
        || (command instanceof ClientCommand.Adopt(var block) && !block.includedXts().isEmpty());
  }

  private void call(ChainId partner, TerminationRequest request) {
    var instance = request.promise().instance();
    partners.call(
        partner,
        request,
        response ->
            inbox.at(clock.instant(), new SequencerInput.PartnerResponded(instance, response)));
  }

  private void execute(SequencerEffect effect, Instant now) {
    switch (effect) {
      case SequencerEffect.IssueCommand(var number, var command) -> {
        client.accept(number, command);
        if (isForCommittedXts(command)) {
          Failpoints.reach("sequencer.xt-block-requested");
        }
      }
      case SequencerEffect.Send(var term, var message) -> {
        Failpoints.reach("sequencer.sending", List.of(message));
        if (message instanceof L2Block block && !block.includedXts().isEmpty()) {
          Failpoints.reach("sequencer.xt-block-adopted");
        }
        outbox.send(term, message);
        monitor.sent(message, now);
      }
      case SequencerEffect.Claim(var topic, var claim) -> outbox.claim(topic, claim);
      case SequencerEffect.HeadMoved(var head, var timestamp) ->
          source.headMoved(head, timestamp, now);
      case SequencerEffect.ReturnPayload(var request, var response) ->
          source.respond(request, response);
      case SequencerEffect.WriteNote(var isOpen) -> source.writeNote(isOpen);
      case SequencerEffect.WriteTerminationNote(var next) -> note.write(next);
      case SequencerEffect.CallPartner(var partner, var request) -> call(partner, request);
      case SequencerEffect.RespondToPartner(var request, var response) ->
          requests.respond(request, response);
      case SequencerEffect.Terminated(var instance, var partner, var isCommit) -> {
        log.warn(
            "the publisher does not respond: instance {} {} on the word of rollup {}",
            instance,
            isCommit ? "commits" : "aborts",
            partner);
        monitor.terminated(isCommit);
      }
      case SequencerEffect.JournalChange change -> journal.queue(change);
      case SequencerEffect.CutDown(var block) -> {
        log.warn("block {} gets only some of the mempool's transactions: all were too slow", block);
        monitor.cutDown();
      }
      case SequencerEffect.FellBack(var block, var reason) -> {
        log.warn("block {} is a fallback without the mempool's transactions: {}", block, reason);
        monitor.fellBack();
      }
      case SequencerEffect.Report(SequencerAlert.Replaced alarm) -> source.replaced(alarm);
      case SequencerEffect.Report(var alarm) -> {
        log.error("alarm: {}", alarm.text());
        monitor.alarmed(alarm, now);
      }
    }
  }
}
