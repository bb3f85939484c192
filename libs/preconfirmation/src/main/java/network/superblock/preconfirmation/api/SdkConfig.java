package network.superblock.preconfirmation.api;

import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.libp2p.reqresp.RequestProtocol;
import network.superblock.preconfirmation.signature.SigningDomain;
import network.superblock.preconfirmation.ssz.CommitmentsPage;
import network.superblock.preconfirmation.ssz.RawTxList;

/**
 * The settings of a node on one chain. See {@link Builder}.
 *
 * @param slasher the only slashing contract that commitments may name
 * @param maxCommitmentsPerPage in requests and in answers, 1 to 256
 */
public record SdkConfig(
    ChainId chain,
    Address slasher,
    SigningDomain domain,
    Channels channels,
    Caches caches,
    Timeouts timeouts,
    Rules rules,
    RequestRate pace,
    int maxCommitmentsPerPage,
    boolean metrics,
    StorageKind storage) {

  public enum StorageKind {
    MEMORY,
    POSTGRES
  }

  /**
   * Bounded queues. A full one is reported, never overrun.
   *
   * @param commands that wait for the node's one writer, gossip included
   * @param events that wait for one subscriber
   */
  public record Channels(int commands, int events) {
    public Channels {
      require(commands > 0 && commands <= 1 << 20, "commands must be 1 to 1048576");
      require(events > 0 && events <= 1 << 20, "events must be 1 to 1048576");
    }
  }

  /**
   * The limits of the storage.
   *
   * @param commitments above the confirmed tip
   * @param txListBytes of all transaction lists together, each counted with {@link #LIST_OVERHEAD}
   * @param pending commitments that wait for a parent or a schedule
   * @param pendingPerPeer of those that one peer may bring
   * @param pendingTtl after which a waiting commitment is forgotten, and a list that none names
   * @param seenTtl for which message ids are remembered, over restarts too
   */
  public record Caches(
      int commitments,
      long txListBytes,
      int pending,
      int pendingPerPeer,
      Duration pendingTtl,
      Duration seenTtl) {

    /** Each list counts this many extra bytes, so that tiny lists are limited too. */
    public static final int LIST_OVERHEAD = 1024;

    public Caches {
      require(commitments > 0, "a commitment at least must fit");
      require(
          txListBytes >= RawTxList.MAX_TXLIST + LIST_OVERHEAD, "a whole transaction list must fit");
      require(pending > 0, "a pending commitment at least must fit");
      require(pendingPerPeer > 0 && pendingPerPeer <= pending, "a peer's share is 1 to all");
      require(pendingTtl.isPositive() && seenTtl.isPositive(), "times must be positive");
    }
  }

  /**
   * The node's timeouts and pauses.
   *
   * @param request for one exchange
   * @param bootstrap until catch-up has heard of peers' heads
   * @param firstBackOff after no progress, doubled up to {@code longestBackOff}
   * @param publishRetry between attempts to publish while no peer listens
   */
  public record Timeouts(
      Duration request,
      Duration bootstrap,
      Duration firstBackOff,
      Duration longestBackOff,
      Duration publishRetry,
      int publishAttempts) {
    public Timeouts {
      require(request.isPositive() && bootstrap.isPositive(), "timeouts must be positive");
      require(firstBackOff.toMillis() > 0, "the first back-off must be 1 ms or more");
      require(firstBackOff.compareTo(longestBackOff) <= 0, "back-off must not shrink");
      require(publishRetry.isPositive() && publishAttempts > 0, "publish at least once");
    }

    public Duration backOff(int doublings) {
      var millis = IntervalFunction.ofExponentialBackoff(firstBackOff, 2, longestBackOff);
      return Duration.ofMillis(millis.apply(doublings + 1));
    }
  }

  /**
   * The options of validation.
   *
   * @param gossipsubValidationSoftFail whether schedule errors wait instead of being wrong
   * @param executorSlotGrace by which a slot's end may differ and the commitment still count here
   * @param sameNumberAfterEop whether a block may have its parent's number after one that only ends
   *     a turn
   */
  public record Rules(
      boolean gossipsubValidationSoftFail, Duration executorSlotGrace, boolean sameNumberAfterEop) {
    public Rules {
      require(!executorSlotGrace.isNegative(), "the grace must not be negative");
    }
  }

  /**
   * Requests of one protocol between this node and one peer in a window.
   *
   * @param asked stays below the peer's limit, since the peer silently drops the rest
   * @param served to a peer
   */
  public record RequestRate(int asked, int served, Duration window) {
    public RequestRate {
      require(asked > 0 && served > 0 && window.isPositive(), "somebody must be asked");
    }
  }

  public SdkConfig {
    require(
        maxCommitmentsPerPage > 0 && maxCommitmentsPerPage <= CommitmentsPage.MAX_COMMITMENTS,
        "a page has 1 to 256 commitments");
  }

  /** Holds the network's defaults. Set the fields that should differ. */
  public static final class Builder {

    /**
     * The commitments behind a lost one must wait until L1 has confirmed its block. Ethereum needs
     * up to 20 minutes for that.
     */
    private static final Duration PENDING_TTL = Duration.ofMinutes(30);

    /** A chain makes at most one block a second meanwhile. */
    private static final int PENDING_PER_PEER = (int) PENDING_TTL.toSeconds();

    public SigningDomain domain = SigningDomain.DEFAULT;
    public Channels channels = new Channels(/* commands= */ 1024, /* events= */ 4096);
    public Caches caches =
        new Caches(
            /* commitments= */ 100_000,
            /* txListBytes= */ 512L << 20,
            /* pending= */ 8 * PENDING_PER_PEER,
            PENDING_PER_PEER,
            PENDING_TTL,
            /* seenTtl= */ Duration.ofMinutes(2));
    public Timeouts timeouts =
        new Timeouts(
            /* request= */ Duration.ofSeconds(10),
            /* bootstrap= */ Duration.ofSeconds(30),
            /* firstBackOff= */ Duration.ofMillis(500),
            /* longestBackOff= */ Duration.ofSeconds(30),
            /* publishRetry= */ Duration.ofMillis(500),
            /* publishAttempts= */ 3);
    public Rules rules =
        new Rules(
            /* gossipsubValidationSoftFail= */ false,
            /* executorSlotGrace= */ Duration.ofSeconds(1),
            /* sameNumberAfterEop= */ false);
    public RequestRate pace =
        new RequestRate(/* asked= */ 6, /* served= */ 8, Duration.ofSeconds(10));
    public int maxCommitmentsPerPage = CommitmentsPage.MAX_COMMITMENTS;
    public boolean metrics = true;
    public StorageKind storage = StorageKind.MEMORY;

    public SdkConfig build(ChainId chain, Address slasher) {
      return new SdkConfig(
          chain,
          slasher,
          domain,
          channels,
          caches,
          timeouts,
          rules,
          pace,
          maxCommitmentsPerPage,
          metrics,
          storage);
    }
  }

  public static SdkConfig forChain(ChainId chain, Address slasher) {
    return new Builder().build(chain, slasher);
  }

  /** Returns the topics and protocols of the chain. */
  public ChainProtocols protocols() {
    var topics = "/taiko/" + chain + "/0/";
    return new ChainProtocols(
        topics + "preconfirmationCommitments",
        topics + "rawTxLists",
        protocol("get_head", 128, 64 << 10),
        protocol("get_commitments_by_number", 512, 1 << 20),
        protocol("get_raw_txlist", 256, RawTxList.MAX_TXLIST + 4096));
  }

  private RequestProtocol protocol(String name, int maxRequest, int maxResponse) {
    var id = "/taiko/" + chain + "/preconf/1/" + name;
    return new RequestProtocol(
        id, maxRequest, maxResponse, timeouts.request(), pace.served(), pace.window());
  }

  private static void require(boolean holds, String complaint) {
    if (!holds) {
      throw new SdkException.Config(complaint);
    }
  }
}
