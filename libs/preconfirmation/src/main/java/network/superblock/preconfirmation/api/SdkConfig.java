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
 * The settings of a preconfirmation gossip node on one chain. See {@link Builder}.
 *
 * @param slasher the only slashing contract that commitments may name
 * @param maxCommitmentsPerPage the page size of requests and responses, 1 to 256
 */
public record SdkConfig(
    ChainId chain,
    Address slasher,
    SigningDomain domain,
    Channels channels,
    Caches caches,
    Timeouts timeouts,
    Rules rules,
    RequestRate outboundRate,
    int maxCommitmentsPerPage,
    boolean metrics,
    StorageKind storage) {

  public enum StorageKind {
    MEMORY,
    POSTGRES
  }

  /**
   * The capacities of the gossip node's task and event queues. An overflow is reported.
   *
   * @param commands the maximum tasks queued for the writer thread, including gossip
   * @param events the maximum events queued per subscriber
   */
  public record Channels(int commands, int events) {
    public Channels {
      require(commands > 0 && commands <= 1 << 20, "commands must be 1 to 1048576");
      require(events > 0 && events <= 1 << 20, "events must be 1 to 1048576");
    }
  }

  /**
   * The limits on stored preconfirmation commitments and their transaction lists.
   *
   * @param commitments the maximum commitments above the last L1-confirmed block
   * @param txListBytes the maximum total size of transaction lists, each plus {@link
   *     #LIST_OVERHEAD}
   * @param pending the maximum commitments that wait for a parent or the signer schedule
   * @param pendingPerPeer the maximum pending commitments from one peer
   * @param pendingTtl how long pending commitments and unreferenced lists are kept
   * @param seenTtl how long message ids are remembered, also across restarts
   */
  public record Caches(
      int commitments,
      long txListBytes,
      int pending,
      int pendingPerPeer,
      Duration pendingTtl,
      Duration seenTtl) {

    /**
     * Extra bytes charged per transaction list, so that tiny lists also use up the storage limit.
     */
    public static final int LIST_OVERHEAD = 1024;

    public Caches {
      require(commitments > 0, "at least one commitment must fit");
      require(
          txListBytes >= RawTxList.MAX_TXLIST + LIST_OVERHEAD, "a whole transaction list must fit");
      require(pending > 0, "at least one pending commitment must fit");
      require(
          pendingPerPeer > 0 && pendingPerPeer <= pending, "pendingPerPeer must be 1 to pending");
      require(pendingTtl.isPositive() && seenTtl.isPositive(), "times must be positive");
    }
  }

  /**
   * The node's timeouts and retry delays.
   *
   * @param request the timeout for one request and its response
   * @param bootstrap how long catch-up waits for peers to report their heads
   * @param firstBackOff the initial retry delay, doubled up to {@code longestBackOff}
   * @param publishRetry the delay between attempts to publish while no peer subscribes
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
      require(
          publishRetry.isPositive() && publishAttempts > 0,
          "publishRetry and publishAttempts must be positive");
    }

    public Duration backOff(int doublings) {
      var millis = IntervalFunction.ofExponentialBackoff(firstBackOff, 2, longestBackOff);
      return Duration.ofMillis(millis.apply(doublings + 1));
    }
  }

  /**
   * The options for validating preconfirmation commitments.
   *
   * @param gossipsubValidationSoftFail whether a commitment that contradicts the signer schedule is
   *     buffered instead of ignored
   * @param executorSlotGrace how far the slot end time in a commitment may differ from that in the
   *     signer schedule. A commitment that uses this tolerance is stored, but not forwarded
   * @param sameNumberAfterEop whether a commitment may have the same block number as its parent, if
   *     the parent has no transactions and only announces a sequencer handover (EOP)
   */
  public record Rules(
      boolean gossipsubValidationSoftFail, Duration executorSlotGrace, boolean sameNumberAfterEop) {
    public Rules {
      require(!executorSlotGrace.isNegative(), "the grace must not be negative");
    }
  }

  /**
   * The maximum number of requests per peer and protocol in each time window.
   *
   * @param asked the limit on requests that this node sends. Keep it below the peers' inbound
   *     limit, because they drop excess requests
   * @param served the limit on responses of the maximum size. Smaller ones count by their bytes
   */
  public record RequestRate(int asked, int served, Duration window) {
    public RequestRate {
      require(asked > 0 && served > 0 && window.isPositive(), "request rates must be positive");
    }
  }

  public SdkConfig {
    require(
        maxCommitmentsPerPage > 0 && maxCommitmentsPerPage <= CommitmentsPage.MAX_COMMITMENTS,
        "a page has 1 to 256 commitments");
  }

  /** Builds a gossip node's settings. Its fields hold the defaults; set those that differ. */
  public static final class Builder {

    /**
     * How long a preconfirmation with an unknown parent is buffered. If the parent never arrives,
     * validation must wait until L1 confirms the parent's block, which can take 20 minutes.
     */
    private static final Duration PENDING_TTL = Duration.ofMinutes(30);

    /** The maximum number of preconfirmations from one peer that may await validation. */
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
    public RequestRate outboundRate =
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
          outboundRate,
          maxCommitmentsPerPage,
          metrics,
          storage);
    }
  }

  public static SdkConfig forChain(ChainId chain, Address slasher) {
    return new Builder().build(chain, slasher);
  }

  /** Returns the chain's gossipsub topics and libp2p request-response protocols. */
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
        id,
        maxRequest,
        maxResponse,
        timeouts.request(),
        outboundRate.served(),
        outboundRate.window());
  }

  private static void require(boolean holds, String complaint) {
    if (!holds) {
      throw new SdkException.Config(complaint);
    }
  }
}
