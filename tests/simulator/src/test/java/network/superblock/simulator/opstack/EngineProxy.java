package network.superblock.simulator.opstack;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.superblock.protocol.sequencer.api.PayloadAnswer;
import network.superblock.protocol.sequencer.api.SequencerEffect;
import network.superblock.protocol.sequencer.api.SequencerInput;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import network.superblock.protocol.sequencer.client.ClientCommand;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.ethereum.ExecutionClient;
import network.superblock.simulator.invariant.Violation;

/** The port of one sequencer process. It turns op-node's calls into the sequencer's inputs. */
public final class EngineProxy {

  private final RunningProcess process;
  private final ExecutionClient client;
  private final Blocks blocks;
  private final Consumer<SequencerInput> sequencer;
  private final Map<Long, Consumer<PayloadAnswer>> open = new HashMap<>();
  private Optional<BlockAttributes> lastJob = Optional.empty();
  private long requests;

  EngineProxy(
      RunningProcess process,
      ExecutionClient client,
      Blocks blocks,
      Consumer<SequencerInput> sequencer) {
    this.process = process;
    this.client = client;
    this.blocks = blocks;
    this.sequencer = sequencer;
  }

  /** Passes the sequencer's answer on to op-node. */
  public void answer(SequencerEffect.AnswerPayload effect) {
    var caller = open.remove(effect.request());
    if (caller == null) {
      throw new Violation("each getPayload gets one answer", effect.toString());
    }
    process.after(1, () -> caller.accept(effect.answer()));
  }

  RunningProcess process() {
    return process;
  }

  void forkChoice(ExecutedBlock head, ExecutedBlock finalized, Optional<BlockAttributes> job) {
    sequencer.accept(
        new SequencerInput.HeadChosen(
            head.ref(),
            head.parentHash(),
            head.timestamp(),
            finalized.timestamp(),
            finalized.ref()));
    if (job.isPresent()) {
      lastJob = job;
      sequencer.accept(new SequencerInput.NextBlockPlanned(job.get()));
    }
  }

  /**
   * Asks the sequencer for a block.
   *
   * @param own gives the client's own block for the job
   * @param caller gets nothing if the call fails
   */
  void getPayload(
      BlockAttributes job, Supplier<ExecutedBlock> own, Consumer<Optional<ExecutedBlock>> caller) {
    open.put(++requests, answer -> caller.accept(payload(job, own, answer)));
    sequencer.accept(new SequencerInput.PayloadRequested(requests, lastJob.filter(job::equals)));
  }

  private Optional<ExecutedBlock> payload(
      BlockAttributes job, Supplier<ExecutedBlock> own, PayloadAnswer answer) {
    if (!client.head().ref().equals(job.parent())) {
      return Optional.empty();
    }
    return switch (answer) {
      case PayloadAnswer.Untouched _ -> Optional.of(own.get());
      case PayloadAnswer.ClientsOwn(var withheld) ->
          Optional.of(own.get())
              .filter(block -> Collections.disjoint(block.transactions(), withheld))
              .or(() ->
                  Optional.of(client.ownBlock(job, new ClientCommand.Pool.Mempool(withheld))));
      case PayloadAnswer.Block(var block) -> Optional.of(blocks.of(block.hash()));
      case PayloadAnswer.UnknownPayload _ -> Optional.empty();
    };
  }
}
