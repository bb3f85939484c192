package network.superblock.protocol.message;

import java.util.List;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;

/**
 * A participant's vote on an instance. The last one that was not withdrawn counts.
 *
 * @param xt the first xT of the bundle
 */
public record Vote(InstanceId instance, XtId xt, ChainId from, VoteNumber number, Ballot ballot)
    implements ProtocolMessage {

  public sealed interface Ballot {

    /** The rollup's execution client has built and executed the block that holds the bundle. */
    record Commit(CandidateRef candidate, Digests digests) implements Ballot {}

    /**
     * The rollup cannot execute the bundle.
     *
     * @param blamed the xTs that failed or conflicted in a bundle of several, if that is known
     */
    record Abort(VoteRefusal refusal, List<XtId> blamed) implements Ballot {

      public Abort {
        blamed = List.copyOf(blamed);
      }

      public Abort(VoteRefusal refusal) {
        this(refusal, List.of());
      }
    }
  }
}
