package network.superblock.service.http;

import java.util.Optional;
import network.superblock.api.StrictJson;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.Outage;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.server.ContentTooLargeException;
import org.springframework.web.server.MissingRequestValueException;
import org.springframework.web.server.ServerWebInputException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;

/** Maps failures to problem details that leak no implementation details. */
final class Problems {

  private Problems() {}

  /** Returns the problem detail for a failure, or empty for an internal error. */
  static Optional<ProblemDetail> of(Throwable failure) {
    if (failure instanceof ProblemException problem) {
      return Optional.of(problem.getBody());
    }
    if (failure instanceof ContentTooLargeException
        || Failures.find(failure, DataBufferLimitException.class).isPresent()) {
      return Optional.of(ProblemType.BODY_TOO_LARGE.detail("The body exceeds the limit"));
    }
    if (Outage.is(failure)) {
      return Optional.of(ProblemType.UNAVAILABLE.detail("Try again in a moment"));
    }
    if (failure instanceof ServerWebInputException input) {
      return Optional.of(ofInput(input));
    }
    if (!(failure instanceof ErrorResponse response)) {
      return Optional.empty();
    }
    var detail = response.getBody().getDetail();
    return typeOf(response.getStatusCode())
        .map(type -> type.detail(detail == null ? type.title() : detail));
  }

  private static Optional<ProblemType> typeOf(HttpStatusCode status) {
    return switch (HttpStatus.resolve(status.value())) {
      case NOT_FOUND -> Optional.of(ProblemType.NOT_FOUND);
      case METHOD_NOT_ALLOWED -> Optional.of(ProblemType.METHOD_NOT_ALLOWED);
      case NOT_ACCEPTABLE -> Optional.of(ProblemType.NOT_ACCEPTABLE);
      case UNSUPPORTED_MEDIA_TYPE -> Optional.of(ProblemType.UNSUPPORTED_MEDIA_TYPE);
      case TOO_MANY_REQUESTS -> Optional.of(ProblemType.RATE_LIMITED);
      case SERVICE_UNAVAILABLE -> Optional.of(ProblemType.UNAVAILABLE);
      case null, default ->
          status.is4xxClientError() ? Optional.of(ProblemType.BAD_REQUEST) : Optional.empty();
    };
  }

  private static ProblemDetail ofInput(ServerWebInputException input) {
    var json = Failures.find(input, JacksonException.class);
    if (json.isPresent()) {
      return ProblemType.MALFORMED_BODY.detail(explain(json.get()));
    }
    if (input instanceof MissingRequestValueException missing) {
      return ProblemType.INVALID_PARAMETER.detail(missing.getName() + " is missing");
    }
    var parameter = input.getMethodParameter();
    if (parameter == null || parameter.hasParameterAnnotation(RequestBody.class)) {
      return ProblemType.MALFORMED_BODY.detail("The body is missing or cannot be read");
    }
    return ProblemType.INVALID_PARAMETER.detail(
        parameter.getParameterName() + whyInvalid(input).orElse(" is not valid"));
  }

  private static String explain(JacksonException failure) {
    var mistake = StrictJson.mistakeIn(failure);
    if (mistake.isPresent()) {
      return "The field " + mistake.get();
    }
    var location = StrictJson.locationOf(failure);
    if (failure instanceof StreamReadException) {
      return "The body is not JSON" + location;
    }
    if (!(failure instanceof DatabindException)) {
      return "The body cannot be read" + location;
    }
    var path = StrictJson.pathOf(failure);
    var subject = path.isEmpty() ? "The body" : "The value of " + path;
    if (failure instanceof UnrecognizedPropertyException unknown) {
      var known = unknown.getKnownPropertyIds().stream().map(String::valueOf).sorted().toList();
      return "The field %s is unknown; the fields there are %s"
          .formatted(path, String.join(", ", known));
    }
    return subject + whyInvalid(failure).orElse(" is missing or of a wrong kind" + location);
  }

  /** Returns why a request's value is invalid, unless the message would leak a Java class name. */
  private static Optional<String> whyInvalid(Throwable failure) {
    return Failures.find(failure, IllegalArgumentException.class)
        .map(Throwable::getMessage)
        .filter(message -> !message.contains("java.") && !message.contains("network.superblock"))
        .map(message -> " is not valid: " + message);
  }
}
