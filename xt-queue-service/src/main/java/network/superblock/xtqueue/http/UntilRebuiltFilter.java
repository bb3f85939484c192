package network.superblock.xtqueue.http;

import network.superblock.service.http.ProblemType;
import network.superblock.xtqueue.XtRebuilder;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/** Responds with 503 until Postgres is migrated and any xTs it lost are recovered from Kafka. */
@Component
class UntilRebuiltFilter implements WebFilter {

  private final XtRebuilder rebuilder;

  UntilRebuiltFilter(XtRebuilder rebuilder) {
    this.rebuilder = rebuilder;
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    return rebuilder.isDone() || !exchange.getRequest().getPath().value().startsWith("/api/")
        ? chain.filter(exchange)
        : Mono.error(
            ProblemType.UNAVAILABLE.exception(
                "the queue is starting, and has not compared postgres with the log yet"));
  }
}
