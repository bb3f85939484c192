package network.superblock.protocol.message.termination;

import java.util.Collection;

/** A sequencer's behaviour after a commit vote, if the leader does not respond. */
public enum TerminationRole {
  /** It waits for the leader. */
  NONE,
  /** It waits for the leader, but responds to its partner. This is a standalone rollup's role. */
  RESPONDS,
  /** It also calls its partner, and acts on the response. This is an OP Stack rollup's role. */
  CALLS;

  /** Returns whether a sequencer may act on its partner's word, so that a commit needs an ack. */
  public static boolean needPreCommit(Collection<TerminationRole> roles) {
    return roles.size() == 2 && roles.contains(CALLS) && !roles.contains(NONE);
  }
}
