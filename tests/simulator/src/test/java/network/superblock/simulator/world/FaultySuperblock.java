package network.superblock.simulator.world;

import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Outcome.Built;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.simulator.Dice;
import network.superblock.simulator.publisher.PublisherBrain;
import network.superblock.slot.domain.PublisherEffect;

/** Makes a leader write one superblock with a wrong number, parent or hash. */
final class FaultySuperblock {

  private final World world;
  private final Dice dice;
  private boolean isArmed;

  FaultySuperblock(World world, Dice dice) {
    this.world = world;
    this.dice = dice;
    this.isArmed = world.plan().hasRollBacks() && dice.chance(0.5);
  }

  PublisherBrain in(PublisherBrain brain) {
    return (input, now) ->
        brain.on(input, now).stream()
            .map(effect ->
                effect instanceof PublisherEffect.Append(var term, var records)
                    ? new PublisherEffect.Append(term, records.stream().map(this::damaged).toList())
                    : effect)
            .toList();
  }

  private SlotRecord damaged(SlotRecord record) {
    if (!(record instanceof SlotClosed(var slot, Built built, var leftOut))
        || !isArmed
        || world.isCalm()
        || !dice.chance(0.5)) {
      return record;
    }
    isArmed = false;
    var field = dice.between(0, 2);
    var wrong = Hash32.of(Keccak256.hash(built.hash().bytes().toArray()));
    var faulty =
        new SlotClosed(
            slot,
            new Built(
                field == 0 ? built.number().next() : built.number(),
                field == 1 ? wrong : built.hash(),
                field == 2 ? wrong : built.parentHash(),
                built.heads(),
                built.xts(),
                built.suspended()),
            leftOut);
    world.tell("the leader writes a faulty superblock in slot " + slot);
    world.invariants().expectFaulty(faulty);
    return faulty;
  }
}
