package network.superblock.protocol.message;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxHashChain;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * A batch of xTs that span the same rollups and are voted on together. It carries the queue's plan:
 * the mailbox messages predicted by simulation, which the sequencers verify. See
 * docs/spec/queue.md, "Plans".
 *
 * @param xts the xTs in execution order
 * @param messages each xT's messages, ordered so that each is written before it is read
 * @param bases for each rollup, a {@link #baseOf hash} of the state that the simulation used. If
 *     the rollup's state has changed since, an xT that deviates from the plan is not blamed
 * @param logs for some rollups, a hash of each leg's simulated event logs. Votes do not sign these
 * @param abortsIfLate whether a sequencer votes to abort if the bundle misses the block that it was
 *     planned for, instead of trying it in the next one. Votes do not sign this
 */
public record Bundle(
    List<XtRequest> xts,
    List<List<MailboxMessage>> messages,
    SortedMap<ChainId, Hash32> bases,
    SortedMap<ChainId, List<LogsDigest>> logs,
    boolean abortsIfLate) {

  /** The maximum number of xTs in a bundle. */
  public static final int MAX_SIZE = 1024;

  public Bundle {
    if (xts.isEmpty() || xts.size() > MAX_SIZE) {
      throw new IllegalArgumentException("a bundle has 1 to " + MAX_SIZE + " xTs");
    }
    xts = List.copyOf(xts);
    messages = messages.stream().map(List::copyOf).toList();
    bases = Collections.unmodifiableSortedMap(new TreeMap<>(bases));
    logs = new TreeMap<>(logs);
    logs.replaceAll((_, legs) -> List.copyOf(legs));
    logs = Collections.unmodifiableSortedMap(logs);
    var chains = xts.getFirst().chains();
    if (!xts.stream().allMatch(xt -> xt.chains().equals(chains))) {
      throw new IllegalArgumentException("the xTs of a bundle must name the same rollups");
    }
    var size = xts.size();
    if (messages.size() != size
        || !chains.containsAll(bases.keySet())
        || !bases.keySet().containsAll(logs.keySet())
        || logs.values().stream().anyMatch(legs -> legs.size() != size)) {
      throw new IllegalArgumentException("the plan does not fit the bundle's xTs and rollups");
    }
  }

  /** Creates a bundle that may run in a later block than the one that it was planned for. */
  public Bundle(
      List<XtRequest> xts,
      List<List<MailboxMessage>> messages,
      SortedMap<ChainId, Hash32> bases,
      SortedMap<ChainId, List<LogsDigest>> logs) {
    this(xts, messages, bases, logs, /* abortsIfLate= */ false);
  }

  /** Creates a bundle whose plan does not predict any event logs. */
  public Bundle(
      List<XtRequest> xts, List<List<MailboxMessage>> messages, SortedMap<ChainId, Hash32> bases) {
    this(xts, messages, bases, new TreeMap<>());
  }

  /** Creates a bundle of the xTs with an empty plan, which predicts no mailbox messages. */
  public static Bundle of(List<XtRequest> xts) {
    return new Bundle(xts, Collections.nCopies(xts.size(), List.of()), new TreeMap<>());
  }

  /** Creates a bundle of the xTs with an empty plan, which predicts no mailbox messages. */
  public static Bundle of(XtRequest... xts) {
    return of(List.of(xts));
  }

  /** Returns this bundle with {@link #abortsIfLate()} set. */
  public Bundle abortingIfLate() {
    return new Bundle(xts, messages, bases, logs, /* abortsIfLate= */ true);
  }

  public List<XtId> ids() {
    return xts.stream().map(XtRequest::id).toList();
  }

  /** Returns the id of the bundle's first xT, which each vote includes. */
  public XtId firstId() {
    return xts.getFirst().id();
  }

  public int size() {
    return xts.size();
  }

  public SortedSet<ChainId> chains() {
    return xts.getFirst().chains();
  }

  public boolean concerns(ChainId chain) {
    return xts.getFirst().concerns(chain);
  }

  /** Lists the planned mailbox messages that the xT at this index receives on a rollup. */
  public List<MailboxMessage> inboxOf(int position, ChainId chain) {
    return messages.get(position).stream()
        .filter(message -> message.header().destination().equals(chain))
        .toList();
  }

  /** Hashes the bundle's rollups and ordered xT ids. Each commit vote signs this hash. */
  public Hash32 hash() {
    return hashOf(chains(), ids());
  }

  /** Computes a bundle's {@link #hash()} from its chain ids and xT ids. */
  public static Hash32 hashOf(Collection<ChainId> chains, List<XtId> xts) {
    var hasher = new Keccak256().update(AbiWord.of(chains.size()).bytes());
    chains.stream().sorted().forEach(chain -> hasher.update(AbiWord.of(chain).bytes()));
    xts.forEach(xt -> hasher.update(xt.hash().bytes()));
    return Hash32.of(hasher.digest());
  }

  /**
   * Returns a hash of the bundle's planned mailbox messages, or zero if there are none. It covers
   * their order and the xT that each belongs to. Every commit vote signs this hash.
   */
  public Hash32 planHash() {
    var hash = Hash32.ZERO;
    for (var position = 0; position < messages.size(); position++) {
      for (var message : messages.get(position)) {
        var withPosition = Keccak256.hash(hash.bytes().concat(AbiWord.of(position).bytes()));
        hash = MailboxHashChain.append(withPosition, message);
      }
    }
    return hash;
  }

  /**
   * Returns a hash that identifies the state on which a rollup runs a bundle.
   *
   * @param timestamp the timestamp of the block that will hold the bundle, in Unix seconds
   * @param randomness the block's {@code prevrandao}
   * @param draft the already committed xTs that precede the bundle in that block, in order
   */
  public static Hash32 baseOf(Hash32 parent, long timestamp, Hash32 randomness, List<XtId> draft) {
    var hasher = new Keccak256().update(parent.bytes()).update(AbiWord.of(timestamp).bytes());
    hasher.update(randomness.bytes());
    draft.forEach(xt -> hasher.update(xt.hash().bytes()));
    return Hash32.of(hasher.digest());
  }
}
