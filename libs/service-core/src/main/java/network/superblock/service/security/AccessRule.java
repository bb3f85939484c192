package network.superblock.service.security;

import java.util.function.Predicate;
import org.springframework.http.HttpMethod;

/**
 * Says which role an API key needs for state-changing HTTP requests to a path.
 *
 * @param path a Spring path pattern
 * @param isOpen tests whether the security settings allow such requests without a key
 */
public record AccessRule(
    HttpMethod method, String path, ApiRole role, Predicate<SecurityProperties> isOpen) {

  public static AccessRule open(HttpMethod method, String path) {
    return new AccessRule(method, path, ApiRole.ADMIN, _ -> true);
  }

  public static AccessRule needs(ApiRole role, HttpMethod method, String path) {
    return new AccessRule(method, path, role, _ -> false);
  }

  /** Creates a rule that requires the submit role, unless public submission is enabled. */
  public static AccessRule submission(HttpMethod method, String path) {
    return new AccessRule(method, path, ApiRole.SUBMIT, SecurityProperties::publicSubmission);
  }
}
