package network.superblock.simulator.sequencer;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.simulator.Dice;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.clock.VirtualClock;
import network.superblock.simulator.kafka.SimulatedSignatures;

/** The calls between the rollups' sequencers. A call or its response may be slow, or lost. */
public final class PartnerLinks {

  /** A sequencer's process, as a call reaches it. */
  public record Endpoint(
      RunningProcess process,
      BiConsumer<TerminationRequest, Consumer<TerminationResponse>> serve) {}

  private final VirtualClock clock;
  private final Dice dice;
  private final SimulatedSignatures signatures;
  private final Map<ChainId, List<Endpoint>> processes = new TreeMap<>();
  private final IdentityHashMap<Endpoint, BooleanSupplier> leads = new IdentityHashMap<>();
  private double trouble;
  private int outages;

  /**
   * Connects the sequencers.
   *
   * @param trouble how often a message is lost or very late, or a call reaches the wrong process
   */
  public PartnerLinks(
      VirtualClock clock, Dice dice, SimulatedSignatures signatures, double trouble) {
    this.clock = clock;
    this.dice = dice;
    this.signatures = signatures;
    this.trouble = trouble;
  }

  /** Adds a process. The rollup's registered endpoint leads to it while {@code isLeading} holds. */
  public void listen(ChainId chain, Endpoint endpoint, BooleanSupplier isLeading) {
    processes.computeIfAbsent(chain, _ -> new ArrayList<>()).add(endpoint);
    leads.put(endpoint, isLeading);
  }

  /** No sequencer reaches another for so many milliseconds. */
  public void goAwayFor(long millis) {
    outages++;
    clock.after(millis, () -> outages--);
  }

  public void recover() {
    trouble = 0;
  }

  /** Signs the promise, and passes the partner's response to the caller if both arrive. */
  public void call(
      RunningProcess from,
      ChainId partner,
      TerminationRequest request,
      Consumer<TerminationResponse> receiver) {
    signatures.sign(request.promise());
    endpointOf(partner)
        .ifPresent(to ->
            carry(
                from,
                to.process(),
                () ->
                    to.serve()
                        .accept(
                            request,
                            response -> {
                              sign(response);
                              carry(to.process(), from, () -> receiver.accept(response));
                            })));
  }

  private void sign(TerminationResponse response) {
    switch (response) {
      case TerminationResponse.Commit(var word, _) -> signatures.sign(word);
      case TerminationResponse.Abort(var word) -> signatures.sign(word);
      case TerminationResponse.Unknown _ -> {}
    }
  }

  private Optional<Endpoint> endpointOf(ChainId chain) {
    var isMisrouted = dice.chance(trouble);
    var running =
        processes.getOrDefault(chain, List.of()).stream()
            .filter(it -> !it.process().hasEnded())
            .filter(it -> isMisrouted || requireNonNull(leads.get(it)).getAsBoolean())
            .toList();
    return running.isEmpty() ? Optional.empty() : Optional.of(dice.pick(running));
  }

  private void carry(RunningProcess from, RunningProcess to, Runnable arrival) {
    if (outages == 0 && !from.isCutOff() && !to.isCutOff() && !dice.chance(trouble)) {
      to.after(dice.between(1, dice.chance(trouble) ? 3_000 : 15), arrival);
    }
  }
}
