package network.superblock.service.openapi;

import java.util.List;
import network.superblock.service.http.ProblemType;
import org.springframework.http.HttpMethod;

/**
 * A controller that answers with problems of its own. The OpenAPI document lists them beside those
 * that follow from an operation's method, parameters and body.
 */
public interface DeclaresProblems {

  /** Returns the further problems of the controller's operations that have this method. */
  List<ProblemType> problemsOf(HttpMethod method);
}
