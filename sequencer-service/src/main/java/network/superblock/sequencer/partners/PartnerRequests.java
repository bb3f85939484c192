package network.superblock.sequencer.partners;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.messages.codec.TerminationCodec;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerSignatures;
import network.superblock.sequencer.domain.termination.Termination;
import network.superblock.sequencer.status.SequencerMonitor;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Serves {@code superblock_terminate}, by asking the running sequencer. Thread-safe. */
@Component
public final class PartnerRequests {

  static final String CHAIN_ID = "chainId";
  static final String LEADS = "leads";

  /** A request has two hashes and two signatures. */
  private static final int MAX_REQUEST_BYTES = 512;

  private final ChainId chain;
  private final SequencerSignatures signatures;
  private final StatementSigner signer;
  private final SequencerMonitor monitor;
  private final AtomicLong lastRequest = new AtomicLong();
  private final Map<Long, CompletableFuture<TerminationResponse>> open = new ConcurrentHashMap<>();
  private final AtomicReference<@Nullable Consumer<SequencerInput>> sequencer =
      new AtomicReference<>();

  PartnerRequests(
      ChainId chain,
      SequencerSignatures signatures,
      StatementSigner signer,
      SequencerMonitor monitor) {
    this.chain = chain;
    this.signatures = signatures;
    this.signer = signer;
    this.monitor = monitor;
  }

  /** Passes requests to this sequencer until the result is closed. */
  public AutoCloseable passTo(Consumer<SequencerInput> inputs) {
    sequencer.set(inputs);
    return () -> sequencer.compareAndSet(inputs, null);
  }

  /** Completes a request with the sequencer's response. */
  public void respond(long request, TerminationResponse response) {
    Optional.ofNullable(open.get(request)).ifPresent(it -> it.complete(response));
  }

  /** Returns the result of a call without parameters, with which partners test the endpoint. */
  public JsonNode describe() {
    return JsonNodeFactory.instance
        .objectNode()
        .put(CHAIN_ID, chain.value())
        .put(LEADS, sequencer.get() != null && !monitor.isFollowing());
  }

  /**
   * Responds to an encoded {@link TerminationRequest}. This blocks.
   *
   * @throws JsonRpcException if it is malformed, or not from a partner in that instance, or if only
   *     the leading member can tell
   */
  public Bytes respondTo(Bytes encoded) {
    var response =
        switch (ask(authentic(encoded))) {
          case TerminationResponse.Commit(var word, var record) ->
              new TerminationResponse.Commit(signer.signed(word), record);
          case TerminationResponse.Abort(var word) ->
              new TerminationResponse.Abort(signer.signed(word));
          // The partner calls again, so a load balancer soon leads it to the member that can tell.
          case TerminationResponse.Unknown _ when monitor.isFollowing() ->
              throw JsonRpcException.refused("this member does not make the rollup's blocks");
          case TerminationResponse.Unknown unknown -> unknown;
        };
    return TerminationCodec.encode(response);
  }

  /** Checks the signatures on the caller's thread, so that strangers cannot delay a block. */
  private TerminationRequest authentic(Bytes encoded) {
    if (encoded.size() > MAX_REQUEST_BYTES) {
      throw JsonRpcException.invalidParams("the request may have " + MAX_REQUEST_BYTES + " bytes");
    }
    TerminationRequest request;
    try {
      request = TerminationCodec.request(encoded);
    } catch (IllegalArgumentException e) {
      throw JsonRpcException.invalidParams("the request is malformed: " + e.getMessage());
    }
    if (!signatures.isAuthentic(request, chain)) {
      throw JsonRpcException.refused(
          "the request needs the promise of this rollup's partner, and the leader's signature of their instance");
    }
    return request;
  }

  private TerminationResponse ask(TerminationRequest request) {
    var inputs = sequencer.get();
    var unknown = new TerminationResponse.Unknown();
    if (inputs == null) {
      return unknown;
    }
    var number = lastRequest.incrementAndGet();
    var response = new CompletableFuture<TerminationResponse>();
    open.put(number, response);
    try {
      inputs.accept(new SequencerInput.PartnerCalled(number, request));
      return response
          .completeOnTimeout(unknown, Termination.PARTNER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    } finally {
      open.remove(number);
    }
  }
}
