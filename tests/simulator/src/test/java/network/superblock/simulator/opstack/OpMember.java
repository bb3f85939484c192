package network.superblock.simulator.opstack;

import java.util.Optional;
import network.superblock.sequencer.domain.api.RestartNote;
import network.superblock.simulator.ethereum.ClientConnection;

/**
 * One machine of an OP rollup, with the note on its disk. Under op-conductor there are several.
 * They share one simulated client, because op-conductor keeps their chains equal.
 */
public final class OpMember {

  private final ClientConnection connection;
  private RestartNote note;
  private Optional<EngineProxy> port = Optional.empty();

  OpMember(ClientConnection connection, RestartNote note) {
    this.connection = connection;
    this.note = note;
  }

  /** Returns the note as the next process would read it. */
  public RestartNote note() {
    return note;
  }

  /** The file of an open note names no block, so it equals a lost one. */
  public void store(RestartNote next) {
    note = next.isOpen() ? RestartNote.OPEN : next;
  }

  public ClientConnection connection() {
    return connection;
  }

  Optional<EngineProxy> port() {
    return port;
  }

  void listen(EngineProxy proxy) {
    port = Optional.of(proxy);
  }
}
