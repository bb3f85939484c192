package network.superblock.protocol.sequencer.api;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.message.L2Block;

/** The answer to op-node's getPayload. */
public sealed interface PayloadAnswer {

  /** Forward the call, and give op-node the client's answer as it is. */
  record Untouched() implements PayloadAnswer {}

  /**
   * Forward the call. If the client's block holds a call of the coordinator or one of {@code
   * withheld}, build it again without them.
   */
  record ClientsOwn(SortedSet<Bytes> withheld) implements PayloadAnswer {
    public ClientsOwn {
      withheld = Collections.unmodifiableSortedSet(new TreeSet<>(withheld));
    }
  }

  /** Answer with this block. It may come from the topics, so the client may never have seen it. */
  record Block(L2Block block) implements PayloadAnswer {}

  /** Answer with the Engine API's error -38001. op-node then starts a new job. */
  record UnknownPayload() implements PayloadAnswer {}
}
