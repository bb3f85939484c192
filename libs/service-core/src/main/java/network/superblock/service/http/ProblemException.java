package network.superblock.service.http;

import java.util.Objects;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;

/** Rejects a request with a problem detail (RFC 9457). */
public final class ProblemException extends ErrorResponseException {

  ProblemException(ProblemDetail problem) {
    super(HttpStatusCode.valueOf(problem.getStatus()), problem, null);
  }

  @Override
  public String getMessage() {
    return Objects.requireNonNullElse(getBody().getDetail(), "refused");
  }
}
