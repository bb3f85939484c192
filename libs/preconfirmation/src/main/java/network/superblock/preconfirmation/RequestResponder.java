package network.superblock.preconfirmation;

import static network.superblock.preconfirmation.SdkMetrics.label;

import com.google.protobuf.ByteString;
import io.micrometer.common.KeyValues;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.reqresp.RequestProtocol;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.api.SdkEvent.RequestOutcome;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.ssz.CommitmentsPage;
import network.superblock.preconfirmation.ssz.CommitmentsRequest;
import network.superblock.preconfirmation.ssz.HeadRequest;
import network.superblock.preconfirmation.ssz.MalformedSszException;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.TxListRequest;
import network.superblock.preconfirmation.storage.KnownCommitment;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves peers' preconfirmation requests. libp2p has already applied size and rate limits. */
final class RequestResponder {

  private static final Logger log = LoggerFactory.getLogger(RequestResponder.class);

  private final SdkConfig config;
  private final P2pNode node;
  private final PreconfirmationStorage storage;
  private final EventBus events;
  private final SdkMetrics metrics;

  RequestResponder(
      SdkConfig config,
      P2pNode node,
      PreconfirmationStorage storage,
      EventBus events,
      SdkMetrics metrics) {
    this.config = config;
    this.node = node;
    this.storage = storage;
    this.events = events;
    this.metrics = metrics;
  }

  void serve() {
    var protocols = config.protocols();
    serve(protocols.head(), this::head);
    serve(protocols.commitments(), this::commitments);
    serve(protocols.txList(), this::txList);
  }

  private void serve(RequestProtocol protocol, Function<ByteString, ByteString> handler) {
    var name = label(protocol.name());
    node.host().serve(protocol, (peer, request) -> respond(peer, request, name, handler));
  }

  void close() {
    var protocols = config.protocols();
    for (var protocol : List.of(protocols.head(), protocols.commitments(), protocols.txList())) {
      node.host().unserve(protocol);
    }
  }

  private ByteString head(ByteString request) {
    HeadRequest.decode(request);
    return storage.head().encode();
  }

  private ByteString commitments(ByteString request) {
    var asked = CommitmentsRequest.decode(request);
    var most = Math.min(asked.maxCount(), config.maxCommitmentsPerPage());
    var known = storage.commitments(asked.start(), (int) most);
    return new CommitmentsPage(known.stream().map(KnownCommitment::signed).toList()).encode();
  }

  private ByteString txList(ByteString request) {
    var hash = TxListRequest.decode(request).hash();
    var body = storage.txList(hash);
    return body.map(list -> new RawTxList(hash, list))
        .orElseGet(() -> RawTxList.notFound(hash))
        .encode();
  }

  private Optional<ByteString> respond(
      PeerId peer, ByteString request, String name, Function<ByteString, ByteString> handler) {
    var span = metrics.begin("p2p.request");
    var response = Optional.<ByteString>empty();
    var outcome = RequestOutcome.FAILED;
    try {
      response = Optional.of(handler.apply(request));
      outcome = RequestOutcome.SERVED;
    } catch (MalformedSszException _) {
      node.failed(peer);
      outcome = RequestOutcome.MALFORMED;
    } catch (SdkException.Storage e) {
      log.debug("cannot respond to {}: {}", name, e.describe());
    } finally {
      var bytes = response.map(ByteString::size).orElse(0);
      metrics.count(SdkMetrics.REQUESTS, "protocol", name, "outcome", label(outcome));
      events.publish(new SdkEvent.RequestServed(peer, name, outcome));
      SdkMetrics.end(
          span,
          KeyValues.of("protocol", name, "outcome", label(outcome)),
          KeyValues.of("peer", peer.toString(), "bytes", bytes.toString()));
    }
    return response;
  }
}
