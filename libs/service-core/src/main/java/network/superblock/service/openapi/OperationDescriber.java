package network.superblock.service.openapi;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverters;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.headers.Header;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.api.Problem;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.service.http.PageRequest;
import network.superblock.service.http.ProblemType;
import org.springdoc.core.customizers.GlobalOperationComponentsCustomizer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.method.HandlerMethod;

/** Adds error responses and the shared parameter formats to each OpenAPI operation. */
final class OperationDescriber implements GlobalOperationComponentsCustomizer {

  @Override
  public Operation customize(Operation operation, HandlerMethod handler) {
    return operation;
  }

  @Override
  public Operation customize(Operation operation, Components components, HandlerMethod handler) {
    parametersOf(operation).forEach(parameter -> parameter.setSchema(schemaOf(parameter)));
    operation.getResponses().values().forEach(OperationDescriber::describeOneEvent);
    var mapping = requireNonNull(handler.getMethodAnnotation(RequestMapping.class));
    var method =
        mapping.method().length == 0 ? HttpMethod.POST : mapping.method()[0].asHttpMethod();
    var common = commonProblems(operation, method);
    var own =
        handler.createWithResolvedBean().getBean() instanceof DeclaresProblems controller
            ? controller.problemsOf(method)
            : List.<ProblemType>of();
    ModelConverters.getInstance(true)
        .readAll(new AnnotatedType(Problem.class))
        .forEach(components::addSchemas);
    addJsonRpcError(requireNonNull(components.getSchemas().get(Problem.class.getSimpleName())));
    Stream.concat(common.stream(), own.stream())
        .distinct()
        .collect(groupingBy(ProblemType::status))
        .forEach((status, problems) -> {
          var code = Integer.toString(status.value());
          var response = responseOf(status, problems);
          if (common.containsAll(problems)) {
            var name = problems.stream().map(ProblemType::name).collect(joining("."));
            components.addResponses(name, response);
            response = new ApiResponse().$ref("#/components/responses/" + name);
          }
          // Add the generated error response unless the controller documents this HTTP status
          // itself.
          operation.getResponses().putIfAbsent(code, response);
        });
    return operation;
  }

  /**
   * Gives an event stream the schema of a single event, as tools expect. springdoc takes every Flux
   * for an array.
   */
  private static void describeOneEvent(ApiResponse response) {
    var stream = requireNonNullElse(response.getContent(), new Content()).get("text/event-stream");
    if (stream != null) {
      stream.setSchema(stream.getSchema().getItems());
    }
  }

  /** Describes the members that make a problem a JSON-RPC response too. */
  private static void addJsonRpcError(Schema<?> problem) {
    var when = "only in a 413 or 429 of JSON-RPC: ";
    problem.addProperty("jsonrpc", JsonSchemas.typed("string").description(when + "2.0"));
    problem.addProperty("id", JsonSchemas.typed("null").description(when + "null"));
    problem.addProperty(
        "error", JsonSchemas.typed("object").description(when + "the error -32005"));
  }

  private static List<Parameter> parametersOf(Operation operation) {
    return requireNonNullElse(operation.getParameters(), List.of());
  }

  private static Schema<?> schemaOf(Parameter parameter) {
    return switch (parameter.getName()) {
      case "limit" -> JsonSchemas.atLeast(1).maximum(BigDecimal.valueOf(PageRequest.MAX_LIMIT));
      case "chain", "chainId" -> JsonSchemas.atLeast(1);
      case "slot" -> JsonSchemas.atLeast(0);
      case "xtId", "hash" -> JsonSchemas.stringOf(Hash32.class);
      case "signer", "address" -> JsonSchemas.stringOf(Address.class);
      case "block", "id" ->
          JsonSchemas.typed("string").pattern("^(latest|[0-9]{1,19}|0x[0-9a-fA-F]{64})$");
      default -> withoutNull(parameter.getSchema());
    };
  }

  /**
   * Removes the type {@code null}, which springdoc adds for a {@code @Nullable} argument. A request
   * can omit a parameter, but cannot make it null.
   */
  private static Schema<?> withoutNull(Schema<?> schema) {
    if (schema.getTypes() != null) {
      var types = new LinkedHashSet<>(schema.getTypes());
      types.remove("null");
      schema.setTypes(types);
    }
    return schema;
  }

  /**
   * Lists the generic errors that an API operation can return: those from HTTP filters, Spring and
   * the console's proxy rather than from its controller.
   */
  private static List<ProblemType> commonProblems(Operation operation, HttpMethod method) {
    var problems =
        new ArrayList<>(
            List.of(
                ProblemType.BAD_REQUEST,
                ProblemType.ORIGIN_NOT_ALLOWED,
                ProblemType.NOT_FOUND,
                ProblemType.INVALID_PARAMETER,
                ProblemType.NOT_ACCEPTABLE,
                ProblemType.RATE_LIMITED,
                ProblemType.INTERNAL,
                ProblemType.UNAVAILABLE,
                ProblemType.SERVICE_UNREACHABLE));
    for (var parameter : parametersOf(operation)) {
      if (parameter.getName().equals("Last-Event-ID")) {
        problems.add(ProblemType.EVENTS_GONE);
      }
    }
    if (!method.equals(HttpMethod.GET)) {
      problems.addAll(List.of(ProblemType.UNAUTHORIZED, ProblemType.FORBIDDEN));
    }
    if (operation.getRequestBody() != null) {
      problems.addAll(
          List.of(
              ProblemType.MALFORMED_BODY,
              ProblemType.REQUEST_TIMEOUT,
              ProblemType.BODY_TOO_LARGE,
              ProblemType.UNSUPPORTED_MEDIA_TYPE));
    }
    return problems;
  }

  private static ApiResponse responseOf(HttpStatus status, List<ProblemType> problems) {
    var types = JsonSchemas.oneOf(problems.stream().map(each -> each.uri().toString()).toList());
    var schema =
        new JsonSchema()
            .addAllOfItem(new JsonSchema().$ref(Problem.class.getSimpleName()))
            .addAllOfItem(JsonSchemas.typed("object").addProperty("type", types));
    var response =
        new ApiResponse()
            .description(
                problems.stream().map(ProblemType::title).distinct().collect(joining("; ")))
            .content(
                new Content()
                    .addMediaType("application/problem+json", new MediaType().schema(schema)));
    if (status == HttpStatus.TOO_MANY_REQUESTS || status == HttpStatus.SERVICE_UNAVAILABLE) {
      response.addHeaderObject(
          HttpHeaders.RETRY_AFTER,
          new Header().description("In seconds").required(true).schema(JsonSchemas.atLeast(0)));
    }
    return response;
  }
}
