package network.superblock.protocol.message.settlement;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.Decision;

/** A pre-committed instance that awaits an ack or a pre-abort. */
public record UndecidedInstance(InstanceId instance, List<XtId> xts, Decision.Commit commit) {

  public UndecidedInstance {
    xts = List.copyOf(xts);
  }

  public SortedSet<ChainId> chains() {
    return new TreeSet<>(commit.votes().keySet());
  }
}
