package network.superblock.service.security;

import java.util.function.Predicate;
import org.springframework.http.HttpMethod;

/**
 * The API key role that a state-changing HTTP request requires.
 *
 * @param path a pattern as in Spring's mappings
 * @param isOpen whether the settings allow the request without a key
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
