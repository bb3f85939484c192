package network.superblock.protocol.binding;

import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;

/**
 * Reads xTs' bindings for a sequencer or the block store. The services recover real signatures and
 * remember the results; the simulator's transactions have no signatures.
 */
public interface BindingSource {

  /** Returns the same result for the same xT and rollup. It never throws. */
  LegBinding of(XtRequest xt, ChainId chain);
}
