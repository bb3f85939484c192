package network.superblock.xtqueue.http;

import java.util.List;
import network.superblock.service.http.ProblemType;
import network.superblock.service.lifecycle.DependencyMonitor;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/** Answers 503 until the service's tables exist. */
@Component
class UntilMigratedFilter implements WebFilter {

  private final List<DependencyMonitor> stores;

  UntilMigratedFilter(List<DependencyMonitor> dependencies) {
    this.stores =
        dependencies.stream().filter(monitor -> monitor.name().equals("postgres")).toList();
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    return isOpen() || !exchange.getRequest().getPath().value().startsWith("/api/")
        ? chain.filter(exchange)
        : Mono.error(ProblemType.UNAVAILABLE.exception("postgres has not been reached yet"));
  }

  private boolean isOpen() {
    return stores.stream().allMatch(monitor -> monitor.opened().toCompletableFuture().isDone());
  }
}
