package network.superblock.sequencer.partners;

import java.util.Optional;
import java.util.function.Consumer;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.jsonrpc.CallGuard;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.messages.codec.TerminationCodec;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.sequencer.domain.termination.Termination;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import network.superblock.service.lifecycle.UnavailableException;
import okhttp3.Interceptor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Calls the sequencers of other rollups. Thread-safe. */
@Component
public final class PartnerClient {

  private static final Logger log = LoggerFactory.getLogger(PartnerClient.class);

  /** A response holds two votes, each with 64 bytes for every xT of the bundle, in hex. */
  private static final long MAX_RESPONSE_BYTES = 2 << 20;

  /** A connection that an outage has cut must not delay the next call. */
  private static final Interceptor NEW_CONNECTION =
      call -> call.proceed(call.request().newBuilder().header("Connection", "close").build());

  private final Optional<PartnerEndpoints> endpoints;
  private final StatementSigner signer;
  private final OutageLog outage = new OutageLog(log, "a partner responds again");

  PartnerClient(Optional<PartnerEndpoints> endpoints, StatementSigner signer) {
    this.endpoints = endpoints;
    this.signer = signer;
  }

  /** Sends a promise on a new thread, which passes on the response if there is one. */
  public void call(
      ChainId partner, TerminationRequest request, Consumer<TerminationResponse> receiver) {
    Thread.startVirtualThread(() -> {
      try {
        var signed =
            new TerminationRequest(signer.signed(request.promise()), request.startSignature());
        var result =
            clientOf(partner)
                .callOnce(TerminationRequest.METHOD, TerminationCodec.encode(signed).toString());
        receiver.accept(TerminationCodec.response(Hex.bytes(result)));
        outage.worked();
      } catch (RuntimeException e) {
        outage.failed("rollup %s does not help to end a hold: %s".formatted(partner, whyFailed(e)));
      }
    });
  }

  /** Returns why a rollup's registered endpoint could not finish an instance now. This blocks. */
  Optional<String> objectionTo(ChainId partner) {
    try {
      // A load balancer may pick any member, and a hold allows this many calls before T7.
      var calls = Termination.PARTNER_TIMEOUT.dividedBy(Termination.CALL_INTERVAL);
      for (var call = 0; call < calls; call++) {
        var result = clientOf(partner).callOnce(TerminationRequest.METHOD);
        if (result.path(PartnerRequests.CHAIN_ID).asLong(0) != partner.value()) {
          return Optional.of("its endpoint belongs to another rollup");
        }
        if (result.path(PartnerRequests.LEADS).asBoolean(false)) {
          return Optional.empty();
        }
      }
      return Optional.of("its endpoint does not reach the process that makes its blocks");
    } catch (RuntimeException e) {
      return Optional.of(whyFailed(e));
    }
  }

  private static String whyFailed(RuntimeException failure) {
    return failure instanceof JsonRpcException e
            && e.code() == JsonRpcException.methodNotFound("").code()
        ? "its sequencer runs an older release"
        : UntrustedText.clean(Failures.describe(failure));
  }

  private JsonRpcClient clientOf(ChainId partner) {
    var url =
        endpoints
            .flatMap(it -> it.endpointOf(partner))
            .orElseThrow(() -> new UnavailableException("it has registered no HTTP endpoint"));
    return new JsonRpcClient(
            url, Termination.PARTNER_TIMEOUT, MAX_RESPONSE_BYTES, CallGuard.NONE, NEW_CONNECTION)
        .withOwnConnections();
  }
}
