package network.superblock.simulator.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import network.superblock.blockstore.domain.ChainInput;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.L2Block;
import network.superblock.simulator.Dice;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ExecutionTime;

/** A second execution client of a rollup, which nobody but the block store uses. */
final class VerifyingClient {

  private final Blocks blocks;
  private final Dice dice;
  private ExecutionTime executionTime = ExecutionTime.USUAL;

  /** A wrong setting makes the client call every block of these rollups invalid. */
  final List<ChainId> misjudged = new ArrayList<>();

  VerifyingClient(Blocks blocks, Dice dice) {
    this.blocks = blocks;
    this.dice = dice;
  }

  void workAt(ExecutionTime slower) {
    executionTime = slower;
  }

  /** Executes a block; the response comes a little later. */
  void execute(RunningProcess caller, L2Block block, Consumer<ChainInput> response) {
    var result =
        blocks.of(block.hash()).isSound() && !misjudged.contains(block.chain())
            ? new ChainInput.FoundValid(block.hash())
            : new ChainInput.FoundInvalid(block.hash(), "invalid merkle root");
    var millis = dice.between(5, 20) + executionTime.millisFor(block.includedXts().size());
    caller.after(millis, () -> response.accept(result));
  }
}
