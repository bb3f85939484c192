package network.superblock.simulator.coverage;

import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.sequencer.domain.Sequencer;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerStatus;
import network.superblock.simulator.Parts;
import network.superblock.simulator.sequencer.SequencerBrain;
import network.superblock.slot.domain.PublisherEffect;

/** How often one or many histories took each row of the two tables. */
public final class Coverage {

  private final EnumMap<PublisherRow, Integer> publisher = new EnumMap<>(PublisherRow.class);
  private final EnumMap<SequencerRow, Integer> sequencer = new EnumMap<>(SequencerRow.class);

  public SortedMap<PublisherRow, Integer> publisherRows() {
    return Collections.unmodifiableSortedMap(new TreeMap<>(publisher));
  }

  public SortedMap<SequencerRow, Integer> sequencerRows() {
    return Collections.unmodifiableSortedMap(new TreeMap<>(sequencer));
  }

  /** The same parts, of which each step is noted. */
  public Parts of(Parts parts) {
    return parts
        .withPublisher(brain -> {
          var decides = parts.publisher().apply(brain);
          return (input, now) -> {
            var effects = decides.on(input, now);
            publisherDoes(effects);
            return effects;
          };
        })
        .withSequencer(shipped -> watched(shipped, parts.sequencer().apply(shipped)));
  }

  private SequencerBrain watched(Sequencer shipped, SequencerBrain brain) {
    return new SequencerBrain() {
      @Override
      public List<SequencerEffect> on(SequencerInput input, Instant now) {
        var before = shipped.status(now);
        var effects = brain.on(input, now);
        sequencerDoes(before, input, effects, shipped.status(now));
        return effects;
      }

      @Override
      public Optional<Instant> wakeAt() {
        return brain.wakeAt();
      }
    };
  }

  private void publisherDoes(List<PublisherEffect> effects) {
    for (var effect : effects) {
      for (var row : PublisherRow.of(effect)) {
        publisher.merge(row, 1, Integer::sum);
      }
    }
  }

  private void sequencerDoes(
      SequencerStatus before,
      SequencerInput input,
      List<SequencerEffect> effects,
      SequencerStatus after) {
    for (var row : SequencerRow.of(before.state(), input, after.state(), before.withheld())) {
      sequencer.merge(row, 1, Integer::sum);
    }
    for (var effect : effects) {
      for (var row : SequencerRow.of(effect)) {
        sequencer.merge(row, 1, Integer::sum);
      }
    }
  }
}
