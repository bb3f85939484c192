package network.superblock.protocol.binding;

import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;

/**
 * Checks the bindings of xTs for a sequencer or the block store. It is an interface so that the
 * simulator, whose transactions are unsigned, can skip signature recovery.
 */
public interface BindingSource {

  /** Returns the xT's binding as seen by one rollup. Deterministic, and never throws. */
  LegBinding of(XtRequest xt, ChainId chain);
}
