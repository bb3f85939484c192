package network.superblock.service.http;

import java.util.Objects;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;

/** A request is refused with a problem. */
public final class ProblemException extends ErrorResponseException {

  ProblemException(ProblemDetail problem) {
    super(HttpStatusCode.valueOf(problem.getStatus()), problem, null);
  }

  @Override
  public String getMessage() {
    return Objects.requireNonNullElse(getBody().getDetail(), "refused");
  }
}
