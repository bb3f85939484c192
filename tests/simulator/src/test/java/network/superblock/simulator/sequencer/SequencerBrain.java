package network.superblock.simulator.sequencer;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import network.superblock.sequencer.domain.Sequencer;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerInput;

/** What decides for a sequencer: {@code Sequencer}, or a broken one that a test plants. */
public interface SequencerBrain {

  List<SequencerEffect> on(SequencerInput input, Instant now);

  /** When the next {@link SequencerInput.Ticked} is needed; empty when none is. */
  Optional<Instant> wakeAt();

  /** Returns this brain with changed inputs. */
  default SequencerBrain reading(UnaryOperator<SequencerInput> inputs) {
    var brain = this;
    return new SequencerBrain() {
      @Override
      public List<SequencerEffect> on(SequencerInput input, Instant now) {
        return brain.on(inputs.apply(input), now);
      }

      @Override
      public Optional<Instant> wakeAt() {
        return brain.wakeAt();
      }
    };
  }

  /** The shipped class as it is. */
  static SequencerBrain of(Sequencer sequencer) {
    return new SequencerBrain() {
      @Override
      public List<SequencerEffect> on(SequencerInput input, Instant now) {
        return sequencer.on(input, now);
      }

      @Override
      public Optional<Instant> wakeAt() {
        return sequencer.wakeAt();
      }
    };
  }

  /** The shipped class that is told something else, or whose wishes are not carried out. */
  static SequencerBrain changed(
      Sequencer sequencer,
      UnaryOperator<SequencerInput> inputs,
      BiFunction<SequencerInput, SequencerEffect, Optional<SequencerEffect>> effects) {
    return new SequencerBrain() {
      @Override
      public List<SequencerEffect> on(SequencerInput input, Instant now) {
        return sequencer.on(inputs.apply(input), now).stream()
            .flatMap(effect -> effects.apply(input, effect).stream())
            .toList();
      }

      @Override
      public Optional<Instant> wakeAt() {
        return sequencer.wakeAt();
      }
    };
  }
}
