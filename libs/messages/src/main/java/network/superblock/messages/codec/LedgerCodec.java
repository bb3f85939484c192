package network.superblock.messages.codec;

import static network.superblock.messages.codec.Scalars.MAX_CHAINS;
import static network.superblock.messages.codec.Scalars.MAX_XTS;
import static network.superblock.messages.codec.Scalars.chainId;
import static network.superblock.messages.codec.Scalars.hash;
import static network.superblock.messages.codec.Scalars.instance;
import static network.superblock.messages.codec.Scalars.require;
import static network.superblock.messages.codec.Scalars.write;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.Rewinds;
import network.superblock.protocol.message.settlement.RollBacks;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;

/** Converts the ledger, which holds the settlement state, to and from protobuf. */
final class LedgerCodec {

  /**
   * The maximum number of accepted but unsettled blocks per rollup that a decoded ledger (the
   * publisher's settlement state) may list.
   */
  private static final int MAX_ACCEPTED = 64;

  private LedgerCodec() {}

  static RollupV1.Ledger toWire(Ledger ledger) {
    var out =
        RollupV1.Ledger.newBuilder()
            .setNumber(ledger.number().value())
            .setHash(write(ledger.hash()))
            .setBuiltSlot(ledger.built().value())
            .setSealedSlot(ledger.sealed().value())
            .setClosedSlot(ledger.closed().value())
            .setRollBacks(ledger.rollBacks().onL1())
            .setVoidUpToSlot(ledger.rollBacks().voidUpTo().value())
            .addAllRevertedChainIds(Scalars.writeChains(ledger.rollBacks().reverted()))
            .setReturnedBundles(ledger.rollBacks().returnedBundles());
    ledger.rollups().forEach((chain, rollup) -> out.addRollups(toWire(chain, rollup)));
    ledger
        .suspended()
        .forEach((pair, reset) ->
            out.addSuspended(
                RewindCodec.toWire(pair).addAllResetChainIds(Scalars.writeChains(reset))));
    ledger
        .commits()
        .forEach((instance, proof) -> out.addCommits(CommitProofCodec.toWire(instance, proof)));
    ledger
        .undecided()
        .values()
        .forEach(it -> out.addUndecided(TerminationCodec.toWire(new SlotRecord.PreCommit(it))));
    var outstanding = outstandingOf(ledger);
    ledger
        .unsettled()
        .forEach((instance, xt) ->
            out.addUnsettled(
                toWire(instance, xt)
                    .addAllOutstanding(outstanding.getOrDefault(instance, List.of()))));
    return out.build();
  }

  private static Map<InstanceId, List<RollupV1.CommittedXt.Outstanding>> outstandingOf(
      Ledger ledger) {
    var byXt = new TreeMap<InstanceId, List<RollupV1.CommittedXt.Outstanding>>();
    ledger
        .rollups()
        .forEach((chain, rollup) ->
            rollup
                .outstanding()
                .forEach((instance, candidate) -> {
                  if (!ledger.unsettled().containsKey(instance)
                      && !rollup.rewinds().lost().containsKey(instance)) {
                    throw new IllegalArgumentException(instance + " is outstanding and settled");
                  }
                  byXt.computeIfAbsent(instance, _ -> new ArrayList<>())
                      .add(
                          RollupV1.CommittedXt.Outstanding.newBuilder()
                              .setChainId(write(chain))
                              .setCandidate(write(candidate))
                              .build());
                }));
    return byXt;
  }

  static Ledger fromWire(boolean present, RollupV1.Ledger in) {
    require(present, "ledger", "is missing");
    var outstanding = new TreeMap<ChainId, SortedMap<InstanceId, Hash32>>();
    for (var xt : in.getUnsettledList()) {
      Scalars.requireAtMost(MAX_CHAINS, xt.getOutstandingList(), "outstanding");
      for (var owed : xt.getOutstandingList()) {
        outstanding
            .computeIfAbsent(chainId(owed.getChainId(), "chain_id"), _ -> new TreeMap<>())
            .put(instance(xt.getInstance()), hash(owed.getCandidate(), "candidate"));
      }
    }
    var rollups =
        Scalars.map(
            in.getRollupsList(),
            MAX_CHAINS,
            "rollups",
            rollup -> chainId(rollup.getSettled().getChainId(), "chain_id"),
            rollup -> fromWire(rollup, outstanding));
    require(
        rollups.keySet().containsAll(outstanding.keySet()), "outstanding", "names another chain");
    return new Ledger(
        new SuperblockNumber(in.getNumber()),
        hash(in.getHash(), "hash"),
        new Slot(in.getBuiltSlot()),
        new Slot(in.getSealedSlot()),
        new Slot(in.getClosedSlot()),
        rollups,
        xts(in.getUnsettledList(), "unsettled"),
        new RollBacks(
            in.getRollBacks(),
            new Slot(in.getVoidUpToSlot()),
            Scalars.chainIds(in.getRevertedChainIdsList(), "reverted_chain_ids"),
            in.getReturnedBundles()),
        RewindCodec.suspended(in.getSuspendedList()),
        CommitProofCodec.fromWire(in.getCommitsList()),
        Scalars.map(
            in.getUndecidedList().stream().map(TerminationCodec::fromWire).toList(),
            MAX_CHAINS,
            "undecided",
            SlotRecord.PreCommit::instance,
            SlotRecord.PreCommit::asUndecided));
  }

  private static RollupV1.RollupLedger toWire(ChainId chain, RollupLedger rollup) {
    var out =
        RollupV1.RollupLedger.newBuilder()
            .setAnchorNumber(rollup.anchor().number().value())
            .setAnchorHash(write(rollup.anchor().hash()))
            .setSettled(toWire(chain, rollup.settled()))
            .setMissedSeals(rollup.missedSeals())
            .setActive(rollup.membership() == Membership.ACTIVE)
            .setRetired(rollup.membership() == Membership.RETIRED)
            .setRewinds(rollup.rewinds().count())
            .setRewoundSlot(rollup.rewinds().last().value())
            .addAllLost(RewindCodec.writeLost(rollup.rewinds().lost()));

    rollup
        .accepted()
        .forEach((slot, head) ->
            out.addAcceptedBuilder().setSlot(slot.value()).setHead(toWire(chain, head)));
    return out.build();
  }

  private static RollupLedger fromWire(
      RollupV1.RollupLedger in, Map<ChainId, SortedMap<InstanceId, Hash32>> outstanding) {
    var chain = chainId(in.getSettled().getChainId(), "chain_id");
    var lost = RewindCodec.lost(in.getLostList());
    var owed = new TreeMap<InstanceId, Hash32>();
    lost.forEach((instance, bundle) -> owed.put(instance, bundle.block().hash()));
    owed.putAll(outstanding.getOrDefault(chain, Collections.emptySortedMap()));
    return new RollupLedger(
        new BlockRef(
            new BlockNumber(in.getAnchorNumber()), hash(in.getAnchorHash(), "anchor_hash")),
        membership(in),
        fromWire(in.getSettled()),
        Scalars.map(
            in.getAcceptedList(),
            MAX_ACCEPTED,
            "accepted",
            accepted -> new Slot(accepted.getSlot()),
            accepted -> fromWire(accepted.getHead())),
        owed,
        in.getMissedSeals(),
        new Rewinds(in.getRewinds(), new Slot(in.getRewoundSlot()), lost));
  }

  private static Membership membership(RollupV1.RollupLedger in) {
    if (in.getRetired()) {
      return Membership.RETIRED;
    }
    return in.getActive() ? Membership.ACTIVE : Membership.LEFT;
  }

  static RollupV1.CommittedXt.Builder toWire(InstanceId instance, CommittedBundle xt) {
    return RollupV1.CommittedXt.newBuilder()
        .setInstance(write(instance))
        .setXtId(write(xt.ids().getFirst()))
        .addAllBrokenXtIds(Scalars.writeXts(xt.broken()))
        .addAllMoreXtIds(Scalars.writeXts(Scalars.allButFirst(xt.ids())))
        .addAllParticipantChainIds(Scalars.writeChains(xt.participants()));
  }

  static SortedMap<InstanceId, CommittedBundle> xts(List<RollupV1.CommittedXt> in, String field) {
    return Scalars.map(
        in,
        MAX_XTS,
        field,
        xt -> instance(xt.getInstance()),
        xt ->
            new CommittedBundle(
                Scalars.bundleIds(xt.getXtId(), xt.getMoreXtIdsList()),
                Scalars.chainIds(xt.getParticipantChainIdsList(), "participant_chain_ids"),
                new TreeSet<>(Scalars.xtIds(xt.getBrokenXtIdsList(), "broken_xt_ids"))));
  }

  static RollupV1.ChainHead toWire(ChainId chain, ChainHead head) {
    var out =
        RollupV1.ChainHead.newBuilder()
            .setChainId(write(chain))
            .setBlockNumber(head.number().value())
            .setBlockHash(write(head.hash()))
            .setTimestamp(head.timestamp().getEpochSecond())
            .addAllMailbox(toWire(head.mailbox()));
    if (!head.signature().equals(HeadSignature.NONE)) {
      out.setSignature(BlockCodec.toWire(head.signature()));
    }
    return out.build();
  }

  static ChainHead fromWire(RollupV1.ChainHead in) {
    return new ChainHead(
        new BlockNumber(in.getBlockNumber()),
        hash(in.getBlockHash(), "block_hash"),
        timestamp(in.getTimestamp()),
        roots(in.getMailboxList()),
        BlockCodec.fromWire(in.hasSignature(), in.getSignature()));
  }

  static List<RollupV1.PairRoots> toWire(MailboxRoots roots) {
    return roots.pairs().entrySet().stream()
        .map(pair ->
            RollupV1.PairRoots.newBuilder()
                .setPeerChainId(write(pair.getKey()))
                .setInbox(write(pair.getValue().inbox()))
                .setOutbox(write(pair.getValue().outbox()))
                .build())
        .toList();
  }

  static MailboxRoots roots(List<RollupV1.PairRoots> in) {
    return new MailboxRoots(
        Scalars.map(
            in,
            MAX_CHAINS,
            "mailbox",
            pair -> chainId(pair.getPeerChainId(), "peer_chain_id"),
            pair ->
                new PairRoots(hash(pair.getInbox(), "inbox"), hash(pair.getOutbox(), "outbox"))));
  }

  static SortedMap<ChainId, ChainHead> heads(List<RollupV1.ChainHead> in) {
    return Scalars.map(
        in,
        MAX_CHAINS,
        "heads",
        head -> chainId(head.getChainId(), "chain_id"),
        LedgerCodec::fromWire);
  }

  private static Instant timestamp(long seconds) {
    require(
        seconds >= 0 && seconds <= Instant.MAX.getEpochSecond(), "timestamp", "is out of range");
    return Instant.ofEpochSecond(seconds);
  }

  static RollupV1.L1Block toWire(L1BlockRef block) {
    return RollupV1.L1Block.newBuilder()
        .setNumber(block.number())
        .setHash(write(block.hash()))
        .build();
  }

  static L1BlockRef fromWire(boolean present, RollupV1.L1Block in) {
    require(present, "l1_block", "is missing");
    return new L1BlockRef(in.getNumber(), hash(in.getHash(), "l1_block.hash"));
  }
}
