package network.superblock.relayer.http;

import io.swagger.v3.oas.annotations.Hidden;
import io.swagger.v3.oas.annotations.Operation;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.api.order.SponsoredTxReport;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.RelayerProperties;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.postgres.RelayRepository;
import network.superblock.relayer.postgres.RelayRow;
import network.superblock.relayer.sponsored.WalletRpc;
import network.superblock.service.http.ProblemType;
import network.superblock.service.jsonrpc.JsonRpcServer;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Serves Ethereum JSON-RPC to wallets that may call across rollups. See docs/apps/sending.md. */
@RestController
class WalletController {

  private final Map<Long, JsonRpcServer> servers = new TreeMap<>();
  private final RelayRepository table;

  WalletController(RelayerProperties settings, WalletRpc rpc, RelayRepository table) {
    this.table = table;
    for (var chain : settings.chains()) {
      servers.put(chain, new JsonRpcServer(rpc.on(new ChainId(chain))));
    }
  }

  @Hidden
  @PostMapping("/wallet/{chainId}")
  Mono<Void> call(@PathVariable long chainId, ServerWebExchange exchange) {
    var server = servers.get(chainId);
    if (server == null) {
      throw ProblemType.NOT_FOUND.exception(
          "The relayer serves only the rollups " + servers.keySet());
    }
    return server.serve(exchange);
  }

  @GetMapping("/api/v1/relayer/transactions/{hash}")
  @Operation(
      summary = "Say what has become of a transaction that a wallet sent to /wallet/{chainId}")
  Mono<SponsoredTxReport> transaction(@PathVariable String hash) {
    if (!hash.matches("0x\\p{XDigit}{64}")) {
      throw ProblemType.INVALID_PARAMETER.exception("a hash is 0x and 64 hex digits");
    }
    return table
        .findById(Hash32.fromHex(hash))
        .filter(row -> row.kind() == Relay.Kind.SPONSORED)
        .map(WalletController::reportOf)
        .switchIfEmpty(
            Mono.error(() ->
                ProblemType.NOT_FOUND.exception(
                    "The relayer knows no transaction %s. It may have been pruned: the relayer keeps one as long as its xT"
                        .formatted(hash))));
  }

  private static SponsoredTxReport reportOf(RelayRow row) {
    return new SponsoredTxReport(
        row.id(), row.chain(), row.toRelay().isHeld(), row.xt(), row.reason(), row.revertData());
  }
}
