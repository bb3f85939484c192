package network.superblock.sequencer.building;

import java.util.Optional;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.sequencer.disk.BlockJournalFiles;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.ClientCommand.Restore;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.CommandResponse.HeadIs;
import network.superblock.sequencer.domain.client.CommandResponse.NoBlock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a command after writing the journal's queued changes, so that the client adopts no block
 * that a crash could lose. Also supplies the blocks that commands take from the journal.
 */
public final class JournaledCommands {

  private static final Logger log = LoggerFactory.getLogger(JournaledCommands.class);

  private final BlockBuilder builder;
  private final BlockJournalFiles journal;
  private final Optional<ExclusiveClient> exclusive;

  public JournaledCommands(
      BlockBuilder builder, BlockJournalFiles journal, Optional<ExclusiveClient> exclusive) {
    this.builder = builder;
    this.journal = journal;
    this.exclusive = exclusive;
  }

  CommandResponse run(ClientCommand command) {
    try {
      journal.flush();
      exclusive.ifPresent(it -> it.check(command));
      return switch (command) {
        case Restore(var block) -> restore(block);
        case Build(var attributes, var top, Pool.Replayed replayed) ->
            builder.run(new Build(attributes, top, stored(replayed).orElse(replayed)));
        default -> builder.run(command);
      };
    } catch (RuntimeException e) {
      return BlockBuilder.failed(command, e);
    }
  }

  private CommandResponse restore(BlockRef block) {
    var response = journal.read(block).map(builder::adopt).orElseGet(NoBlock::new);
    if (response instanceof HeadIs) {
      log.warn("restored block {} from the journal: the execution client did not have it", block);
    }
    return response;
  }

  /** Returns the replayed block's transactions; empty if only the client has that block. */
  private Optional<Pool> stored(Pool.Replayed replayed) {
    return journal
        .read(replayed.block())
        .map(it -> new Pool.Listed(it.block().transactions(), Pool.LONG_TIMEOUT));
  }
}
