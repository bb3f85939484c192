package network.superblock.sequencer.domain.api;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.termination.PartnerStatement;

/**
 * A sequencer's record on disk, which keeps a later process from contradicting its pre-abort. See
 * docs/spec/termination.md, T8.
 *
 * @param terms the latest terms in which a process with this disk has voted to commit
 * @param promise the partner's promise in the latest instance that such a process has pre-aborted.
 *     A rollup starts no instance until its last one is decided, so earlier ones need no record
 */
public record TerminationNote(List<Term> terms, Optional<PartnerStatement> promise) {

  public static final TerminationNote NONE = new TerminationNote(List.of(), Optional.empty());

  /** Only the term of the rollup's last vote matters, unless that vote was lost in a crash. */
  private static final int TERMS_KEPT = 16;

  public TerminationNote {
    terms = List.copyOf(terms.subList(Math.max(0, terms.size() - TERMS_KEPT), terms.size()));
  }

  public TerminationNote with(Term term) {
    return new TerminationNote(Stream.concat(terms.stream(), Stream.of(term)).toList(), promise);
  }

  public TerminationNote with(PartnerStatement partnersPromise) {
    return new TerminationNote(terms, Optional.of(partnersPromise));
  }

  /** Returns the partner's promise with which this instance was pre-aborted. */
  public Optional<PartnerStatement> promiseIn(InstanceId instance) {
    return promise.filter(it -> it.instance().equals(instance));
  }

  /** Returns whether this instance or a later one was pre-aborted, which rules out an ack. */
  public boolean forbidsAck(InstanceId instance) {
    return promise.filter(it -> it.instance().compareTo(instance) >= 0).isPresent();
  }
}
