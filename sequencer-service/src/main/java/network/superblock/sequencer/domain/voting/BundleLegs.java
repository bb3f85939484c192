package network.superblock.sequencer.domain.voting;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.BindingSource;
import network.superblock.protocol.binding.LegBinding;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.SimulationResult.Succeeded;
import network.superblock.sequencer.domain.client.Leg;
import network.superblock.sequencer.domain.client.TopXt;

/**
 * A rollup's legs of the bundle being voted on. One candidate block executes them all, in order.
 * See docs/policy/order.md, "Bundles".
 *
 * @param top the legs, each with the messages that it is planned to receive
 * @param bindings one for each leg, in the same order
 * @param startedAt when the sequencer read the record that starts the bundle
 * @param deadline until when the bundle may wait for a block that has enough gas left for it
 * @param confirmed the legs' results if all ran as planned on the current head; otherwise empty
 */
public record BundleLegs(
    Bundle bundle,
    List<TopXt> top,
    List<LegBinding> bindings,
    Instant startedAt,
    Instant deadline,
    List<Succeeded> confirmed) {

  public BundleLegs {
    top = List.copyOf(top);
    bindings = List.copyOf(bindings);
    confirmed = List.copyOf(confirmed);
  }

  public static BundleLegs start(
      StartSc start, ChainId chain, Duration timer, BindingSource source, Instant now) {
    var bundle = start.bundle();
    var top =
        IntStream.range(0, bundle.size())
            .mapToObj(index ->
                new TopXt(
                    Leg.of(start.instance(), chain, bundle.xts().get(index)),
                    bundle.inboxOf(index, chain)))
            .toList();
    var bindings = bundle.xts().stream().map(xt -> source.of(xt, chain)).toList();
    return new BundleLegs(bundle, top, bindings, now, now.plus(timer.dividedBy(2)), List.of());
  }

  InstanceId instance() {
    return top.getFirst().leg().instance();
  }

  /** Discards the legs' execution results, because their pre-state may have changed. */
  public BundleLegs toExecuteAgain() {
    return confirmedBy(List.of());
  }

  BundleLegs confirmedBy(List<Succeeded> results) {
    return new BundleLegs(bundle, top, bindings, startedAt, deadline, results);
  }

  public boolean haveSucceeded() {
    return !confirmed.isEmpty();
  }

  /**
   * Returns the hashes of the legs' mailbox accesses, for the vote. All legs must have succeeded.
   */
  Digests digests() {
    return Digests.of(confirmed.stream().map(Succeeded::accesses).toList());
  }

  /** Finds, in order, the xTs whose binding is invalid or expired at this block timestamp. */
  public SequencedMap<XtId, VoteRefusal> barredFrom(Instant timestamp, Instant now) {
    var barred = new LinkedHashMap<XtId, VoteRefusal>();
    for (var i = 0; i < top.size(); i++) {
      var xt = top.get(i).leg().xt();
      bindings.get(i).refusal(timestamp, now).ifPresent(refusal -> barred.put(xt, refusal));
    }
    return barred;
  }
}
