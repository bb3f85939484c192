package network.superblock.sequencer.http;

import io.swagger.v3.oas.annotations.Hidden;
import io.swagger.v3.oas.annotations.Operation;
import network.superblock.sequencer.status.SequencerMonitor;
import network.superblock.service.http.HttpProperties;
import network.superblock.service.jsonrpc.JsonRpcServer;
import network.superblock.service.jsonrpc.JsonRpcSockets;
import network.superblock.service.security.RateLimits;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

/** Serves Ethereum's JSON-RPC to wallets, over HTTP and WebSocket. */
@RestController
class RpcController {

  private final JsonRpcServer server;
  private final JsonRpcSockets sockets;

  RpcController(RpcMethods methods, SequencerMonitor monitor, HttpProperties http) {
    this.server = new JsonRpcServer(methods::call);
    this.sockets = new JsonRpcSockets(methods::call, () -> monitor.report().head(), http.maxBody());
  }

  @PostMapping(path = "/", produces = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Ethereum JSON-RPC 2.0: one call, or a batch of at most 100")
  Mono<String> call(@RequestBody(required = false) Mono<String> body, ServerWebExchange exchange) {
    return body.defaultIfEmpty("")
        .flatMap(text -> server.answer(text, RateLimits.of(exchange)))
        .map(JsonNode::toString);
  }

  @Hidden
  @GetMapping(path = "/", headers = "Upgrade")
  Mono<Void> connect(ServerWebExchange exchange) {
    return sockets.accept(exchange);
  }

  @EventListener(ContextClosedEvent.class)
  void stop() {
    sockets.stop();
  }
}
