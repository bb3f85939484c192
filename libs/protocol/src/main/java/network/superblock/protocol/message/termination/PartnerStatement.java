package network.superblock.protocol.message.termination;

import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.InstanceId;

/**
 * A sequencer's signed statement to its partner. It covers all of one instance's votes.
 *
 * @param bundle the hash of the instance's bundle
 * @param signature signs the {@link #statement}; empty until the statement is sent
 */
public record PartnerStatement(
    Kind kind, InstanceId instance, Hash32 bundle, ChainId from, Bytes signature) {

  public enum Kind {
    /** The sequencer has not acted on a pre-commit, and will act only on the outcome. */
    PROMISE,
    /**
     * The sequencer has its partner's promise and will never ack. This includes its own promise.
     */
    PRE_ABORT,
    /** The sequencer has read that the instance has aborted. This includes its promise too. */
    ABORTED,
    /** The sequencer has acted on a commit. */
    COMMITTED
  }

  /** Creates an unsigned statement. */
  public PartnerStatement(Kind kind, InstanceId instance, Hash32 bundle, ChainId from) {
    this(kind, instance, bundle, from, Bytes.EMPTY);
  }

  public PartnerStatement signed(Bytes by) {
    return new PartnerStatement(kind, instance, bundle, from, by);
  }

  public boolean includesPromise() {
    return kind != Kind.COMMITTED;
  }

  /** Returns the hash that the sequencer signs. */
  public Hash32 statement() {
    return Statements.hash(kind.name(), instance, bundle, Stream.of(AbiWord.of(from)));
  }
}
