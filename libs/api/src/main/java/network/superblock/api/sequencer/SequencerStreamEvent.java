package network.superblock.api.sequencer;

import java.time.Instant;
import java.util.List;
import network.superblock.protocol.XtId;

/**
 * An event in the sequencer's stream.
 *
 * @param xts the xTs that it is about
 * @param detail what happened, in words
 */
public record SequencerStreamEvent(Instant at, List<XtId> xts, String detail) {

  public SequencerStreamEvent {
    xts = List.copyOf(xts);
  }
}
