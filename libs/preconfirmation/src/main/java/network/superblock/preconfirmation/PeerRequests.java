package network.superblock.preconfirmation;

import static network.superblock.preconfirmation.SdkMetrics.label;

import com.google.protobuf.ByteString;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import network.superblock.ethereum.Hash32;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.reqresp.RequestProtocol;
import network.superblock.libp2p.reqresp.RequestResult;
import network.superblock.preconfirmation.api.ChainProtocols;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.ssz.CommitmentsPage;
import network.superblock.preconfirmation.ssz.CommitmentsRequest;
import network.superblock.preconfirmation.ssz.HeadRequest;
import network.superblock.preconfirmation.ssz.MalformedSszException;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.TxListRequest;

/**
 * Sends rate-limited requests to peers and checks that each response matches its request. Futures
 * fail with an {@link SdkException}. An invalid response lowers the peer's score.
 */
final class PeerRequests {

  private final P2pNode node;
  private final ChainProtocols protocols;
  private final RequestPacer pacer;
  private final SdkMetrics metrics;

  PeerRequests(P2pNode node, SdkConfig config, SdkMetrics metrics) {
    this.node = node;

    this.protocols = config.protocols();
    this.pacer = new RequestPacer(config.outboundRate());
    this.metrics = metrics;
  }

  CompletableFuture<PreconfHead> head(PeerId peer) {
    return send(peer, protocols.head(), new HeadRequest().encode(), PreconfHead::decode);
  }

  CompletableFuture<CommitmentsPage> commitments(PeerId peer, CommitmentsRequest request) {
    var body = request.encode();
    return send(peer, protocols.commitments(), body, page -> checked(request, page));
  }

  /** Asks a peer for a transaction list. Fails with MissingData when the peer does not have it. */
  CompletableFuture<RawTxList> txList(PeerId peer, Hash32 hash) {
    var body = new TxListRequest(hash).encode();
    return send(peer, protocols.txList(), body, list -> checked(hash, list));
  }

  private static CommitmentsPage checked(CommitmentsRequest request, ByteString response) {
    var page = CommitmentsPage.decode(response);
    if (page.commitments().size() > request.maxCount()) {
      throw new MalformedSszException("more commitments than requested");
    }
    var least = request.start();
    for (var commitment : page.commitments()) {
      var number = commitment.preconfirmation().blockNumber();
      if (number.compareTo(least) < 0) {
        throw new MalformedSszException("block " + number + " is not in order from " + least);
      }
      least = number.next();
    }
    return page;
  }

  private static RawTxList checked(Hash32 hash, ByteString response) {
    var list = RawTxList.decode(response);
    if (!list.hash().equals(hash)) {
      throw new MalformedSszException("the response has another list's hash");
    }
    if (list.txList().isEmpty()) {
      throw new SdkException.MissingData("no list " + hash);
    }
    if (list.txList().size() > RawTxList.MAX_TXLIST || !list.matches()) {
      throw new MalformedSszException("not the list " + hash);
    }
    return list;
  }

  private <T> CompletableFuture<T> send(
      PeerId peer, RequestProtocol protocol, ByteString request, Function<ByteString, T> read) {
    var wait = pacer.reserve(peer, protocol.name(), System.nanoTime()).toNanos();
    var paced =
        CompletableFuture.delayedExecutor(wait, TimeUnit.NANOSECONDS, Thread::startVirtualThread);
    return CompletableFuture.supplyAsync(() -> exchange(peer, protocol, request, read), paced);
  }

  private <T> T exchange(
      PeerId peer, RequestProtocol protocol, ByteString request, Function<ByteString, T> read) {
    var name = label(protocol.name());
    var latency = Timer.start();
    var response = node.host().request(peer, protocol, request).toCompletableFuture().join();
    latency.stop(metrics.meters().timer(SdkMetrics.REQUEST_LATENCY, "protocol", name));
    var outcome =
        response instanceof RequestResult.Failed failed ? label(failed.reason()) : "received";
    metrics.count(SdkMetrics.REQUESTS, "protocol", name, "outcome", outcome);
    try {
      return switch (response) {
        case RequestResult.Received(var body) -> read.apply(body);
        case RequestResult.Failed(var reason, var detail) -> throw failure(peer, reason, detail);
      };
    } catch (MalformedSszException e) {
      node.failed(peer);
      throw new SdkException.Decode(String.valueOf(e.getMessage()), e);
    }
  }

  private SdkException failure(PeerId peer, RequestResult.RequestFailure reason, String detail) {
    return switch (reason) {
      case NOT_CONNECTED -> new SdkException.MissingPeer("not connected: " + peer);
      case TIMEOUT -> new SdkException.Timeout(detail);
      case UNSUPPORTED, DROPPED -> new SdkException.Network(detail, null);
      case INVALID -> {
        node.failed(peer);
        yield new SdkException.Decode(detail, null);
      }
    };
  }
}
