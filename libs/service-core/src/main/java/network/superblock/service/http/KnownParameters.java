package network.superblock.service.http;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.reactive.result.method.RequestMappingInfo;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.server.ServerWebExchange;

/**
 * Refuses a query parameter that one of our controllers does not declare with {@link RequestParam}.
 * Spring would ignore it, so a misspelt filter would return the unfiltered list. A web page is
 * exempt, because its script reads the query.
 */
final class KnownParameters extends RequestMappingHandlerMapping {

  /**
   * The requests to which the previous release's console adds a limit that they do not take. It
   * still sends them during a rolling upgrade.
   */
  private static final Pattern OF_PREVIOUS_CONSOLE =
      Pattern.compile("/api/v1/(slots/(current|\\d+)|sequencer|peers)\\?limit=12");

  @Override
  protected void handleMatch(
      RequestMappingInfo mapping, HandlerMethod method, ServerWebExchange exchange) {
    super.handleMatch(mapping, method, exchange);
    var request = exchange.getRequest();
    if (request.getQueryParams().isEmpty()
        || mapping.getProducesCondition().getProducibleMediaTypes().contains(MediaType.TEXT_HTML)
        || !method.getBeanType().getName().startsWith("network.superblock.")
        || OF_PREVIOUS_CONSOLE
            .matcher(request.getPath().value() + "?" + request.getURI().getRawQuery())
            .matches()) {
      return;
    }
    var known = declaredBy(method);
    for (var name : request.getQueryParams().keySet()) {
      if (!known.contains(name)) {
        var advice =
            known.isEmpty() ? "This request takes none" : "Use " + String.join(", ", known);
        throw ProblemType.INVALID_PARAMETER.exception(
            "The query parameter \"%s\" is unknown. %s".formatted(name, advice));
      }
    }
  }

  private static List<String> declaredBy(HandlerMethod method) {
    return Arrays.stream(method.getMethod().getParameters())
        .<String>mapMulti((parameter, names) -> {
          var declared = AnnotatedElementUtils.findMergedAnnotation(parameter, RequestParam.class);
          if (declared != null) {
            names.accept(declared.name().isEmpty() ? parameter.getName() : declared.name());
          }
        })
        .sorted()
        .toList();
  }
}
