package network.superblock.protocol.binding;

import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;

/**
 * Provides the bindings of xTs to a sequencer or the block store. The services recover real
 * signatures and cache the results; the simulator's transactions are unsigned.
 */
public interface BindingSource {

  /** Returns the xT's binding as seen by one rollup. Deterministic, and never throws. */
  LegBinding of(XtRequest xt, ChainId chain);
}
