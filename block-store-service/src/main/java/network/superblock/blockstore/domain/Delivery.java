package network.superblock.blockstore.domain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import network.superblock.blockstore.domain.validation.BlockValidity;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.BrokenXt;

/**
 * The committed xTs that a block includes, and those that it skips and that its rollup will
 * therefore never execute.
 *
 * @param held the included bundles, with the hashes of their expected mailbox messages
 * @param broken the verdicts that announce the skipped xTs
 */
record Delivery(SortedMap<InstanceId, BundleProgress.Lost> held, List<BlockVerdict.Broken> broken) {
  private static final String SKIPPED = "the rollup went on without it";

  /**
   * Lists the xTs that a standalone rollup's block must include: all committed xTs that no earlier
   * block has included.
   */
  static Delivery ofAll(ChainState.Known chain, L2Block block) {
    var held = new TreeMap<InstanceId, BundleProgress.Lost>();
    chain
        .owed()
        .forEach((instance, xts) ->
            held.put(instance, new BundleProgress.Lost(xts.bundle(), xts.digests(), block.hash())));
    return new Delivery(held, List.of());
  }

  /**
   * Determines which committed xTs an OP rollup's block includes, and which it skips forever.
   * Considers the pending bundles in commit order, up to the last one that the sequencer mentions
   * with the block. Later bundles stay pending.
   *
   * @param holds the xTs that count as included
   * @param otherwise the reason to report for a skipped xT if the sequencer gives none
   */
  private static Delivery of(
      ChainState.Known chain, L2Block block, Set<XtId> holds, String otherwise) {
    var details = new HashMap<XtId, String>();
    block.broken().forEach(each -> details.put(each.xt(), each.detail()));
    var named = new HashSet<>(block.includedXts());
    named.addAll(details.keySet());
    var held = new TreeMap<InstanceId, BundleProgress.Lost>();
    var broken = new ArrayList<BlockVerdict.Broken>();
    for (var each : reached(chain, named)) {
      var owed = each.getValue();
      var xts = owed.bundle().xts();
      var ids = owed.bundle().ids();
      var positions =
          IntStream.range(0, ids.size()).filter(i -> holds.contains(ids.get(i))).boxed().toList();
      if (!positions.isEmpty()) {
        var rest = Bundle.of(positions.stream().map(xts::get).toList());
        held.put(
            each.getKey(),
            new BundleProgress.Lost(rest, owed.digests().at(positions), block.hash()));
      }
      var givenUp =
          ids.stream()
              .filter(id -> !holds.contains(id))
              .map(id -> new BrokenXt(id, details.getOrDefault(id, otherwise)))
              .toList();
      if (!givenUp.isEmpty()) {
        broken.add(verdict(chain, each.getKey(), owed, givenUp));
      }
    }
    return new Delivery(held, broken);
  }

  /**
   * Selects the pending committed xTs that an OP Stack block claims to include, so that the block
   * is validated against them.
   */
  static Delivery asNamed(ChainState.Known chain, L2Block block) {
    return of(chain, block, new HashSet<>(block.includedXts()), SKIPPED);
  }

  /**
   * Reports the xTs of an OP block that executed them incorrectly as permanently lost on this
   * rollup. The same applies to all earlier committed xTs that the rollup has not included.
   */
  static Delivery failed(ChainState.Known chain, L2Block block, BlockValidity.Invalid fault) {
    var detail =
        "block %s is %s: %s".formatted(block.number(), fault.fault().label(), fault.detail());
    return of(chain, block, Set.of(), UntrustedText.clean(detail));
  }

  /**
   * Reports that a rollup will never execute some committed bundles, because it did not include
   * them in time. Covers all of its pending bundles up to the given instance.
   */
  static Delivery overdue(ChainState.Known chain, InstanceId last) {
    var broken = new ArrayList<BlockVerdict.Broken>();
    chain
        .owed()
        .forEach((instance, owed) -> {
          if (instance.compareTo(last) <= 0) {
            var xts =
                owed.bundle().ids().stream()
                    .map(id -> new BrokenXt(id, "the rollup did not deliver it in time"))
                    .toList();
            broken.add(verdict(chain, instance, owed, xts));
          }
        });
    return new Delivery(new TreeMap<>(), broken);
  }

  private static List<Map.Entry<InstanceId, BundleProgress.Owed>> reached(
      ChainState.Known chain, Set<XtId> named) {
    if (named.isEmpty()) {
      return List.of();
    }
    return chain.owed().sequencedEntrySet().reversed().stream()
        .dropWhile(each -> each.getValue().bundle().ids().stream().noneMatch(named::contains))
        .toList()
        .reversed();
  }

  private static BlockVerdict.Broken verdict(
      ChainState.Known chain, InstanceId instance, BundleProgress.Owed owed, List<BrokenXt> xts) {
    var bundle = owed.bundle();
    return new BlockVerdict.Broken(
        chain.chain(), instance, bundle.chains(), owed.ranIn(), xts, xts.size() == bundle.size());
  }

  SortedMap<InstanceId, Bundle> bundles() {
    var bundles = new TreeMap<InstanceId, Bundle>();
    held.forEach((instance, xts) -> bundles.put(instance, xts.bundle()));
    return bundles;
  }

  /**
   * Lists the committed bundles that the rollup no longer has to include, because it has now
   * included or abandoned them.
   */
  Set<InstanceId> ended() {
    var ended = new TreeSet<>(held.keySet());
    broken.forEach(each -> ended.add(each.instance()));
    return ended;
  }

  boolean hasMessagesVotedOn(BlockValidity.Valid valid) {
    return held.entrySet().stream()
        .allMatch(xt -> xt.getValue().digests().equals(valid.digests().get(xt.getKey())));
  }
}
