package network.superblock.protocol.sequencer;

import java.time.Instant;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;

/** The instance that a rollup is in, as its sequencer sees it. */
public sealed interface XtRun {

  InstanceId instance();

  /** Returns the first xT of the bundle. */
  XtId xt();

  /** The sequencer has executed the legs or will do so. */
  sealed interface Taken extends XtRun {
    BundleLegs legs();

    /** The number of the last vote, 0 before the first. */
    VoteNumber number();

    Taken with(BundleLegs next);

    @Override
    default InstanceId instance() {
      return legs().all().getFirst().leg().instance();
    }

    @Override
    default XtId xt() {
      return legs().all().getFirst().leg().xt();
    }
  }

  /** Votes were withdrawn and the publisher has not answered: the xT may be decided 1 by them. */
  sealed interface Unanswered extends XtRun {

    /** The withdrawal's number. */
    VoteNumber number();
  }

  /** No vote counts. */
  record Unvoted(BundleLegs legs, VoteNumber number) implements Taken {
    @Override
    public Unvoted with(BundleLegs next) {
      return new Unvoted(next, number);
    }
  }

  /** Voted 1. */
  record Voted(BundleLegs legs, VoteNumber number) implements Taken {
    @Override
    public Voted with(BundleLegs next) {
      return new Voted(next, number);
    }
  }

  /**
   * Voted 1, and taken back because a block is due.
   *
   * @param until how long that block waits for the answer
   */
  record Withdrawn(BundleLegs legs, VoteNumber number, Instant until) implements Taken, Unanswered {
    @Override
    public Withdrawn with(BundleLegs next) {
      return new Withdrawn(next, number, until);
    }
  }

  /** Whatever a process before this one has voted is taken back. */
  record Inherited(InstanceId instance, XtId xt, VoteNumber number) implements Unanswered {}

  /** Voted 0. */
  record Refused(InstanceId instance, XtId xt) implements XtRun {}
}
