package network.superblock.service.openapi;

import java.util.List;
import network.superblock.service.http.ProblemType;
import org.springframework.http.HttpMethod;

/**
 * A controller that returns its own RFC 9457 problem types. The OpenAPI document lists them beside
 * those that follow from an operation's method, parameters and body.
 */
public interface DeclaresProblems {

  /** Returns the RFC 9457 problem types that this controller can return for an HTTP method. */
  List<ProblemType> problemsOf(HttpMethod method);
}
