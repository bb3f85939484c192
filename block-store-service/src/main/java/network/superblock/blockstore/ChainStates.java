package network.superblock.blockstore;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.blockstore.domain.ChainEffect;
import network.superblock.blockstore.domain.ChainInput;
import network.superblock.blockstore.domain.ChainState;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Step;

/**
 * Holds each rollup's validation state in memory, and passes inputs to its block validator.
 * Persists and sends nothing. Confined to the validation loop's thread.
 */
final class ChainStates {

  private final ChainValidatorFactory validators;
  private final SortedMap<ChainId, ChainState> states;

  ChainStates(ChainValidatorFactory validators, Map<ChainId, ChainState> stored) {
    this.validators = validators;
    this.states = new TreeMap<>(stored);
  }

  Set<ChainId> known() {
    return states.keySet();
  }

  ChainState of(ChainId chain) {
    return states.getOrDefault(chain, ChainState.unknown(chain));
  }

  Collection<ChainState> all() {
    return states.values();
  }

  /** Returns true if the rollup's verifying client is executing a non-candidate block. */
  boolean isCatchingUp(ChainId chain) {
    return states.get(chain) instanceof ChainState.Executing(_, ChainInput.BlockSent _, _, _);
  }

  /** Resumes the block validation that the block store's previous leader left unfinished. */
  List<ChainStep> resume() {
    return apply(
        states.values().stream()
            .map(state ->
                new ChainStep(state, List.of(), validators.of(state.chain()).resume(state)))
            .toList());
  }

  /** Passes each rollup's inputs to its validator, in order. */
  List<ChainStep> validate(SortedMap<ChainId, List<ChainInput>> inputs) {
    // Validate rollups in parallel: they are independent, and each block takes milliseconds.
    return apply(
        inputs.entrySet().parallelStream()
            .map(each -> step(each.getKey(), each.getValue()))
            .toList());
  }

  private ChainStep step(ChainId chain, List<ChainInput> inputs) {
    var validator = validators.of(chain);
    var before = of(chain);
    var step = Step.<ChainState, ChainEffect>to(before);
    for (var input : inputs) {
      step = step.then(state -> validator.on(state, input));
    }
    return new ChainStep(before, inputs, step);
  }

  private List<ChainStep> apply(List<ChainStep> steps) {
    steps.forEach(each -> states.put(each.chain(), each.step().state()));
    return steps;
  }
}
