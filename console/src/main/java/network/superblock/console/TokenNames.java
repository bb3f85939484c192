package network.superblock.console;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentLruCache;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

/**
 * Fetches and caches token symbols and decimals for the console's live page. Tokens and third-party
 * rollups are untrusted, so every count, size and wait is bounded. Thread-safe.
 */
@Component
final class TokenNames {

  /** The topic of ERC-20's event {@code Transfer}. */
  static final String TRANSFER =
      "0xddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef";

  private static final int TOKENS_PER_XT = 8;
  private static final int CACHE_SIZE = 1024;
  private static final Duration RESPONSE_TTL = Duration.ofMinutes(10);
  private static final Duration FAILURE_TTL = Duration.ofSeconds(10);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * How long a response to the live page waits for token symbols and decimals. Those that arrive
   * later are cached for the next request.
   */
  private static final Duration MAX_WAIT = Duration.ofMillis(500);

  /** A token's symbol and decimals as raw hex return data, which the browser validates. */
  record Name(String chain, String address, String symbol, String decimals) {}

  private record Token(long chain, String address) {}

  private final ContractReads contracts;
  private final ConcurrentLruCache<Token, Mono<Name>> names;

  TokenNames(ContractReads contracts) {
    this.contracts = contracts;
    this.names = new ConcurrentLruCache<>(CACHE_SIZE, this::fetch);
  }

  /**
   * Returns metadata for the tokens that these xTs transferred, omitting failed or slow lookups.
   */
  Mono<List<Name>> in(List<JsonNode> reports) {
    return Flux.fromIterable(reports)
        .flatMapIterable(report ->
            report
                .path("results")
                .valueStream()
                .flatMap(TokenNames::tokensOf)
                .distinct()
                .limit(TOKENS_PER_XT)
                .toList())
        .distinct()
        .flatMap(token -> names.get(token).onErrorComplete())
        .take(MAX_WAIT)
        .collectList();
  }

  private static Stream<Token> tokensOf(JsonNode leg) {
    return leg.path("transactions")
        .valueStream()
        .flatMap(transaction -> transaction.path("logs").valueStream())
        .filter(log -> log.path("topics").path(0).asString("").equals(TRANSFER))
        .map(log -> new Token(leg.path("chainId").asLong(), log.path("address").asString()));
  }

  private Mono<Name> fetch(Token token) {
    return contracts
        .call(token.chain(), token.address(), "symbol()")
        .zipWhen(
            _ -> contracts.call(token.chain(), token.address(), "decimals()"),
            (symbol, decimals) ->
                new Name(Long.toString(token.chain()), token.address(), symbol, decimals))
        .timeout(TIMEOUT)
        .cache(_ -> RESPONSE_TTL, _ -> FAILURE_TTL, () -> FAILURE_TTL);
  }
}
