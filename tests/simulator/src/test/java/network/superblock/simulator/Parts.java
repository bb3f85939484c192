package network.superblock.simulator;

import java.util.function.Function;
import java.util.function.UnaryOperator;
import network.superblock.blockstore.domain.validation.BlockCheck;
import network.superblock.protocol.binding.BindingSource;
import network.superblock.sequencer.domain.Sequencer;
import network.superblock.sequencer.domain.api.SequencerSignatures;
import network.superblock.simulator.publisher.PublisherBrain;
import network.superblock.simulator.sequencer.SequencerBrain;

/**
 * What the services decide with. The tests put broken parts in, one at a time.
 *
 * @param publisher changes what decides for a replica of the publisher
 * @param sequencer makes of the shipped class what decides for a sequencer
 * @param check changes how the block store reads blocks
 * @param bindings changes what the sequencers and the block store take for an xT's binding
 * @param signatures changes which votes and heads the sequencers take for signed
 */
public record Parts(
    UnaryOperator<PublisherBrain> publisher,
    Function<Sequencer, SequencerBrain> sequencer,
    UnaryOperator<BlockCheck> check,
    UnaryOperator<BindingSource> bindings,
    UnaryOperator<SequencerSignatures> signatures) {

  /** Everything as it ships. */
  public static final Parts SOUND =
      new Parts(
          brain -> brain,
          SequencerBrain::of,
          check -> check,
          bindings -> bindings,
          signatures -> signatures);

  public Parts withPublisher(UnaryOperator<PublisherBrain> next) {
    return new Parts(next, sequencer, check, bindings, signatures);
  }

  public Parts withSequencer(Function<Sequencer, SequencerBrain> next) {
    return new Parts(publisher, next, check, bindings, signatures);
  }

  public Parts withCheck(UnaryOperator<BlockCheck> next) {
    return new Parts(publisher, sequencer, next, bindings, signatures);
  }

  public Parts withBindings(UnaryOperator<BindingSource> next) {
    return new Parts(publisher, sequencer, check, next, signatures);
  }

  public Parts withSignatures(UnaryOperator<SequencerSignatures> next) {
    return new Parts(publisher, sequencer, check, bindings, next);
  }
}
