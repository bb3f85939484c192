package network.superblock.api.sequencer;

import java.time.Instant;
import java.util.List;
import network.superblock.protocol.XtId;

/**
 * Something that the sequencer did.
 *
 * @param xts the xTs that it is about
 * @param detail what happened, in words
 */
public record SequencerStreamEvent(Instant at, List<XtId> xts, String detail) {

  public SequencerStreamEvent {
    xts = List.copyOf(xts);
  }
}
