package network.superblock.superblock.http;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Duration;
import java.util.List;
import network.superblock.api.Page;
import network.superblock.api.superblock.BlockProof;
import network.superblock.api.superblock.SuperblockEvent;
import network.superblock.api.superblock.SuperblockReport;
import network.superblock.api.superblock.SuperblockReport.RollupBlock;
import network.superblock.api.superblock.SuperblockSummary;
import network.superblock.clients.l1.L1Properties;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.superblock.BlocksTree;
import network.superblock.service.http.Cursor;
import network.superblock.service.http.EventStreams;
import network.superblock.service.http.NewEventSignal;
import network.superblock.service.http.PageRequest;
import network.superblock.service.http.ProblemException;
import network.superblock.service.http.ProblemType;
import network.superblock.service.http.StreamEvent;
import network.superblock.service.postgres.PrunedEvents;
import network.superblock.superblock.PublishingProperties;
import network.superblock.superblock.postgres.SuperblockQueries;
import network.superblock.superblock.postgres.SuperblockQueries.Details;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@RestController
@RequestMapping("/api/v1/superblocks")
class SuperblockController {

  private final SuperblockQueries queries;
  private final EventStreams streams;
  private final NewEventSignal newEvents;
  private final Address settlement;
  private final Duration retention;

  SuperblockController(
      SuperblockQueries queries,
      EventStreams streams,
      NewEventSignal newEvents,
      L1Properties l1,
      PublishingProperties publishing) {
    this.retention = publishing.retention();
    this.queries = queries;
    this.streams = streams;
    this.newEvents = newEvents;
    this.settlement = l1.settlementAddress();
  }

  @GetMapping("/{id}")
  @Operation(
      summary = "A superblock by its number, its hash, its L1 transaction's hash, or the latest")
  Mono<SuperblockReport> superblock(@PathVariable String id) {
    return find(id).switchIfEmpty(Mono.error(() -> notFound(id))).flatMap(this::report);
  }

  @GetMapping
  @Operation(
      summary = "List superblocks, newest first, including rolled-back ones",
      description = "With slot, the list has only the superblock that was built for that slot.")
  Mono<Page<SuperblockSummary>> list(
      @RequestParam(required = false) @Nullable Long slot,
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor) {
    if (slot != null && slot < 0) {
      throw ProblemType.INVALID_PARAMETER.exception("slot must not be negative: " + slot);
    }
    var request = PageRequest.of(limit, cursor);
    long end = request.after().map(Cursor::asLong).orElse(Long.MAX_VALUE);
    return queries
        .list(slot != null && slot < end ? slot + 1 : end, request.fetch())
        .filter(item -> slot == null || item.slot().value() == slot)
        .collectList()
        .map(found -> request.page(found, item -> Cursor.of(item.slot().value())));
  }

  @GetMapping("/{id}/proofs/{chainId}")
  @Operation(summary = "The Merkle proof that the superblock holds the rollup's block")
  Mono<BlockProof> proof(@PathVariable String id, @PathVariable long chainId) {
    var chain = chain(chainId);
    return find(id)
        .switchIfEmpty(Mono.error(() -> notFound(id)))
        .zipWhen(
            found -> queries.blocksOf(found.slot()).collectList(),
            (found, blocks) -> proof(found, blocks, chain));
  }

  @GetMapping(path = "/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  @Operation(
      summary = "Stream superblock events, after Last-Event-ID or from the beginning",
      description = "With from=now, a client without Last-Event-ID gets only new events.")
  Flux<ServerSentEvent<SuperblockEvent>> events(
      @RequestHeader(name = "Last-Event-ID", required = false) @Nullable String lastEventId,
      @Schema(allowableValues = "now") @RequestParam(required = false) @Nullable String from) {
    if (from != null && !from.equals("now")) {
      throw ProblemType.INVALID_PARAMETER.exception("from must be now; omit it to get all events");
    }
    var history =
        PrunedEvents.guard(
            queries.lastPrunedEventId(),
            retention,
            (id, limit) ->
                queries
                    .events(id, limit)
                    .map(event -> new StreamEvent<>(event.id(), event.type(), event)));
    // The query parameter from=now skips past events. It exists because a browser cannot set the
    // Last-Event-ID header on its first connection.
    var start = from == null ? Mono.just(0L) : queries.lastEventId();
    return start
        .map(first -> EventStreams.lastEventId(lastEventId, first))
        .flatMapMany(
            after -> streams.after(after, streams.shared("superblocks", history), newEvents));
  }

  private static ChainId chain(long chainId) {
    if (chainId <= 0) {
      throw ProblemType.INVALID_PARAMETER.exception("chainId must be positive: " + chainId);
    }
    return new ChainId(chainId);
  }

  private Mono<SuperblockReport> report(Details superblock) {
    var xts =
        queries.xtsOf(superblock.slot()).map(SuperblockQueries.IncludedXt::xtId).collectList();
    return queries.blocksOf(superblock.slot()).collectList().zipWith(xts, superblock::report);
  }

  private BlockProof proof(Details superblock, List<RollupBlock> all, ChainId chain) {
    var blocks = RollupBlock.byChain(all);
    var ref = blocks.get(chain);
    if (ref == null) {
      throw ProblemType.NOT_FOUND.exception(
          "Superblock %s holds no block of chain %s".formatted(superblock.number(), chain));
    }
    var block = new RollupBlock(chain, ref.number(), ref.hash());
    return new BlockProof(
        superblock.number(),
        superblock.hash(),
        superblock.status(),
        settlement,
        superblock.blocksRoot(),
        block,
        BlocksTree.of(blocks).proofOf(chain));
  }

  private Mono<Details> find(String id) {
    if (id.equals("latest")) {
      return queries.latest();
    }
    try {
      return id.startsWith("0x")
          ? queries.byHash(Hash32.fromHex(id))
          : queries.byNumber(new SuperblockNumber(Long.parseLong(id)));
    } catch (IllegalArgumentException _) {
      throw ProblemType.INVALID_PARAMETER.exception(
          "A superblock is named by its number, its 0x-hash or latest");
    }
  }

  private static ProblemException notFound(String id) {
    return ProblemType.NOT_FOUND.exception(
        id.equals("latest") ? "There is no superblock yet" : "There is no superblock " + id);
  }
}
