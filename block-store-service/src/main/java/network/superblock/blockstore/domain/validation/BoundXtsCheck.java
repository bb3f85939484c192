package network.superblock.blockstore.domain.validation;

import network.superblock.protocol.binding.BindingSource;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.vote.VoteRefusal;

/**
 * Wraps another block check, and also verifies each xT's binding and deadline. Runs last, because
 * signature recovery is the most expensive step. See docs/spec/xt.md, "The binding".
 */
public record BoundXtsCheck(BlockCheck first, BindingSource bindings) implements BlockCheck {

  @Override
  public BlockValidity check(ExpectedBlock expected, L2Block block) {
    var validity = first.check(expected, block);
    if (!(validity instanceof BlockValidity.Valid valid)) {
      return validity;
    }
    for (var xt : expected.boundXts()) {
      var refusal =
          bindings.of(xt, expected.chain()).refusal(valid.head().timestamp(), expected.latest());
      if (refusal.isPresent()) {
        var isLate = refusal.get().cause() == VoteRefusal.Cause.DEADLINE_PASSED;
        return new BlockValidity.Invalid(
            isLate ? BlockFault.DEADLINE_PASSED : BlockFault.UNBOUND_XT,
            "xT " + xt.id() + ": " + refusal.get().detail());
      }
    }
    return valid;
  }

  @Override
  public BlockValidity checkWithoutXts(ExpectedBlock expected, L2Block block) {
    return first.checkWithoutXts(expected, block);
  }
}
