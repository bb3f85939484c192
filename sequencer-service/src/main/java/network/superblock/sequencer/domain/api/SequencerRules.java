package network.superblock.sequencer.domain.api;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.BindingSource;
import network.superblock.protocol.message.L2Block;
import network.superblock.sequencer.domain.client.BuiltBlock;
import network.superblock.sequencer.domain.client.TopXt;

/**
 * The settings of one sequencer.
 *
 * @param process this process's name, which changes with each start
 * @param buildsAhead whether the execution client can keep a built block until it is due; anvil
 *     cannot
 * @param bindings checks xTs' bindings. It must be fast, because block production waits for it
 * @param op empty for a standalone rollup
 */
public record SequencerRules(
    ChainId chain,
    String process,
    SlotSchedule schedule,
    boolean buildsAhead,
    BindingSource bindings,
    SequencerSignatures signatures,
    Optional<OpRules> op) {

  /** Converts a built block and its xTs into the protocol's block message. */
  public L2Block block(BuiltBlock built, List<TopXt> top) {
    return blockWith(built, top.stream().map(xt -> xt.leg().xt()).toList());
  }

  public L2Block blockWith(BuiltBlock built, List<XtId> xts) {
    return new L2Block(
        schedule.slotAt(built.timestamp()),
        chain,
        built.ref().number(),
        built.ref().hash(),
        built.parentHash(),
        xts,
        built.rlp(),
        built.requests(),
        built.evidence());
  }
}
