package network.superblock.preconfirmation.validation;

import network.superblock.preconfirmation.ssz.Preconfirmation;

/** A rollup-specific check of a block against its parent. */
@FunctionalInterface
public interface LinkRule {

  /** Requires that time goes forward and that the L1 anchor does not go back. */
  LinkRule DEFAULT =
      (parent, child) ->
          child.timestamp().isAfter(parent.timestamp())
              && !parent.anchorBlockNumber().isAfter(child.anchorBlockNumber());

  boolean allows(Preconfirmation parent, Preconfirmation child);
}
