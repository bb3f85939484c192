package network.superblock.simulator.world;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.simulator.Dice;
import network.superblock.simulator.ethereum.Forgery;
import network.superblock.simulator.sequencer.Speech;
import network.superblock.simulator.world.Liar.Lie;

/** Rollups whose sequencers lie for a while. With the calm slots they are honest again. */
final class Liars {

  private final World world;
  private final Dice dice;
  private final Forgery forgery;
  private final Map<ChainId, Liar> lying = new HashMap<>();

  Liars(World world, Dice dice) {
    this.world = world;
    this.dice = dice;
    this.forgery = new Forgery(world.stage().blocks());
  }

  void appearUntil(int millis) {
    for (var i = 0; i < world.plan().liars(); i++) {
      world
          .stage()
          .clock()
          .after(
              dice.between(500, millis),
              () -> lie(dice.pick(world.rollups()), dice.pick(List.of(Lie.values()))));
    }
  }

  /** From now on the rollup's sequencer lies in this way. */
  void lie(Rollup rollup, Lie lie) {
    if (world.isCalm()) {
      return;
    }
    world.tell("chain " + rollup.chain() + " begins to lie: " + lie);
    world.invariants().distrust(rollup.chain());
    world.invariants().excuseDelay(rollup.chain(), world.endOfFaults().plusSeconds(2));
    lying.put(rollup.chain(), new Liar(lie, forgery));
    if (lie != Lie.INVENTED_TOKENS) {
      return;
    }
    rollup.client().inventTokens(true);
    if (!world.stage().verified().contains(rollup.chain())) {
      world.invariants().expectInvention();
    }
  }

  /** What the rollup's sequencer says in place of an honest message. */
  List<ProtocolMessage> instead(ChainId chain, ProtocolMessage honest) {
    return Optional.<Speech>ofNullable(lying.get(chain)).orElse(Speech.HONEST).instead(honest);
  }

  /** Their operators start them again as they ship. */
  void repent() {
    for (var rollup : world.rollups()) {
      if (lying.remove(rollup.chain()) != null) {
        rollup.client().inventTokens(false);
        // The rollup has kept the blocks that its verifying client rejects (Q9).
        if (world.stage().verified().contains(rollup.chain())) {
          rollup.client().rewindToSound();
        }
        rollup.sequencer().crashFor(0);
        var verdicts = world.stage().topics().verdicts().of(rollup.chain());
        for (var i = verdicts.end() - 1; i >= 0; i--) {
          if (verdicts.at(i) instanceof Accepted last) {
            yieldTo(rollup, last.hash());
            break;
          }
        }
        verdicts.watch(verdict -> {
          if (verdict instanceof Accepted accepted && forgery.hasMade(accepted.hash())) {
            world.stage().clock().after(0, () -> yieldTo(rollup, accepted.hash()));
          }
          if (verdict instanceof Rejected rejected && forgery.hasMade(rejected.hash())) {
            world.stage().clock().after(0, () -> giveUp(rollup, rejected.hash()));
          }
        });
      }
    }
  }

  /**
   * A new process continues from the last block that the old one sent. So it adopts a forged block
   * that has no verdict yet, and then keeps it until the operator rewinds the client (Q9).
   */
  private void giveUp(Rollup rollup, Hash32 hash) {
    if (holds(rollup, hash)) {
      rewindBelow(rollup, hash);
    }
  }

  /**
   * The block store accepts a second block if it has misjudged the first one. The rollup keeps the
   * first until the operator rewinds the client.
   */
  private void yieldTo(Rollup rollup, Hash32 accepted) {
    if (forgery.hasMade(accepted) && !holds(rollup, accepted)) {
      rewindBelow(rollup, accepted);
    }
  }

  private boolean holds(Rollup rollup, Hash32 hash) {
    var blocks = world.stage().blocks();
    return blocks.isInChainOf(rollup.client().head(), blocks.of(hash));
  }

  private void rewindBelow(Rollup rollup, Hash32 hash) {
    var height = world.stage().blocks().of(hash).number().value();
    var head = rollup.client().head();
    world.tell("the operator of chain " + rollup.chain() + " rewinds it below block " + height);
    world.invariants().excuseDelay(rollup.chain(), world.stage().clock().now().plusSeconds(2));
    rollup.sequencer().crashFor(0);
    rollup.client().loseBlocks(Math.toIntExact(Math.max(0, head.number().value() - height + 1)));
  }
}
