package network.superblock.preconfirmation.validation;

import network.superblock.preconfirmation.ssz.Preconfirmation;

/** A rollup-specific check of a block against its parent. */
@FunctionalInterface
public interface LinkRule {

  /** Requires a later timestamp than the parent block's, and no earlier L1 anchor block. */
  LinkRule DEFAULT =
      (parent, child) ->
          child.timestamp().isAfter(parent.timestamp())
              && !parent.anchorBlockNumber().isAfter(child.anchorBlockNumber());

  boolean allows(Preconfirmation parent, Preconfirmation child);
}
