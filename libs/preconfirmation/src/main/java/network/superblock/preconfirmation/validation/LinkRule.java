package network.superblock.preconfirmation.validation;

import network.superblock.preconfirmation.ssz.Preconfirmation;

/** A rollup-specific check of a block against its parent. */
@FunctionalInterface
public interface LinkRule {

  /**
   * The default rule: a block's timestamp must be later than its parent's, and the L1 block that it
   * refers to must not be older than its parent's.
   */
  LinkRule DEFAULT =
      (parent, child) ->
          child.timestamp().isAfter(parent.timestamp())
              && !parent.anchorBlockNumber().isAfter(child.anchorBlockNumber());

  boolean allows(Preconfirmation parent, Preconfirmation child);
}
