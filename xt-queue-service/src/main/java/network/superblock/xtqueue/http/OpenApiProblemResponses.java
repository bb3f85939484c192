package network.superblock.xtqueue.http;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem.HttpMethod;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import network.superblock.protocol.queue.AdmissionRefusal;
import network.superblock.service.http.ProblemType;
import network.superblock.xtqueue.simulation.SimulationException;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;

/** Lists in OpenAPI the problems that each operation answers with. */
@Component
class OpenApiProblemResponses implements OpenApiCustomizer {

  @Override
  public void customise(OpenAPI api) {
    for (var path : api.getPaths().entrySet()) {
      for (var operation : path.getValue().readOperationsMap().entrySet()) {
        document(operation.getValue(), of(path.getKey(), operation.getKey()));
      }
    }
  }

  private static List<ProblemType> of(String path, HttpMethod method) {
    var problems = new ArrayList<>(List.of(ProblemType.UNAVAILABLE));
    if (path.contains("{") || method == HttpMethod.GET || path.endsWith("/prepare")) {
      problems.add(ProblemType.INVALID_PARAMETER);
    }
    if (path.contains("{")) {
      problems.add(ProblemType.NOT_FOUND);
    }
    if (path.endsWith("/xts/events")) {
      problems.add(ProblemType.EVENTS_GONE);
    }
    if (method == HttpMethod.DELETE) {
      problems.add(WithdrawalController.NOT_QUEUED);
    }
    if (path.endsWith("/withdrawal")) {
      problems.addAll(
          List.of(
              WithdrawalController.NOT_QUEUED,
              WithdrawalController.NOT_A_SIGNER,
              ProblemType.MALFORMED_BODY));
    } else if (method == HttpMethod.POST && path.contains("/xts")) {
      problems.addAll(
          List.of(
              ProblemType.MALFORMED_BODY,
              ProblemType.BODY_TOO_LARGE,
              ProblemType.UNSUPPORTED_MEDIA_TYPE));
      for (var refusal : AdmissionRefusal.values()) {
        problems.add(RefusalProblems.of(refusal));
      }
    }
    if (path.endsWith("/simulate") || path.endsWith("/prepare")) {
      for (var kind : SimulationException.Kind.values()) {
        problems.add(RefusalProblems.of(kind));
      }
    }
    return problems;
  }

  private static void document(Operation operation, List<ProblemType> problems) {
    problems.stream()
        .collect(groupingBy(problem -> problem.status().value(), TreeMap::new, toList()))
        .forEach((status, types) ->
            operation.getResponses().addApiResponse(Integer.toString(status), response(types)));
  }

  private static ApiResponse response(List<ProblemType> problems) {
    var media = new io.swagger.v3.oas.models.media.MediaType().schema(schema(problems));
    return new ApiResponse()
        .description(problems.stream().map(ProblemType::title).collect(joining("; ")))
        .content(new Content().addMediaType(MediaType.APPLICATION_PROBLEM_JSON_VALUE, media));
  }

  private static Schema<?> schema(List<ProblemType> problems) {
    var type = new StringSchema();
    problems.forEach(problem -> type.addEnumItem(problem.uri().toString()));
    return new ObjectSchema()
        .addProperty("type", type)
        .addProperty("title", new StringSchema())
        .addProperty("status", new IntegerSchema())
        .addProperty("detail", new StringSchema())
        .addProperty("instance", new StringSchema());
  }
}
