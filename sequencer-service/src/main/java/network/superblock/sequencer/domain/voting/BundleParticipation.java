package network.superblock.sequencer.domain.voting;

import java.time.Instant;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;

/** The sequencer's voting state for the running bundle. */
public sealed interface BundleParticipation {

  InstanceId instance();

  XtId xt();

  /** The sequencer takes part in the bundle: it has executed its rollup's legs or will do so. */
  sealed interface Taken extends BundleParticipation {
    BundleLegs legs();

    /** Returns the sequence number of the sequencer's last vote on the bundle; 0 if none. */
    VoteNumber number();

    @Override
    default InstanceId instance() {
      return legs().instance();
    }

    @Override
    default XtId xt() {
      return legs().bundle().firstId();
    }
  }

  /** The publisher has not confirmed a vote withdrawal, so the xT may still commit. */
  sealed interface PendingCancellation extends BundleParticipation {

    /**
     * Returns the sequence number up to which the sequencer has withdrawn its votes on the bundle.
     */
    VoteNumber number();
  }

  /** The sequencer has not voted on the bundle, or the publisher confirmed its vote withdrawal. */
  record Unvoted(BundleLegs legs, VoteNumber number) implements Taken {}

  /** The sequencer has voted to commit and awaits the decision. */
  record Voted(BundleLegs legs, VoteNumber number) implements Taken {}

  /**
   * The sequencer has withdrawn its vote because a block is due. That block waits for the
   * publisher's response until {@code until}.
   */
  record Withdrawn(BundleLegs legs, VoteNumber number, Instant until)
      implements Taken, PendingCancellation {}

  /** The sequencer has withdrawn all votes that it may have cast before its restart. */
  record Inherited(InstanceId instance, XtId xt, VoteNumber number)
      implements PendingCancellation {}

  record Refused(InstanceId instance, XtId xt) implements BundleParticipation {}
}
