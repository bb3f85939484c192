package network.superblock.sequencer.building;

import java.util.function.Consumer;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.standalone.OwnHeads;
import network.superblock.service.lifecycle.UnavailableException;

/**
 * Keeps a standalone sequencer from replacing the blocks of another process. The Engine API has no
 * conditional fork choice, so this reads the client's head just before each command that moves it.
 *
 * @param replaced must end this process
 */
public record ExclusiveClient(BlockBuilder builder, OwnHeads own, Consumer<Throwable> replaced) {

  /** Throws an {@link UnavailableException} if the command must not be sent. */
  void check(ClientCommand command) {
    if (!command.movesHead()) {
      return;
    }
    var head = builder.head().head();
    if (!own.admit(command, head)) {
      var cause =
          new UnavailableException(
              "another process has added block %s to the execution client; stop one of the two"
                  .formatted(head));
      replaced.accept(cause);
      throw cause;
    }
  }
}
