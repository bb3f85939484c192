package network.superblock.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import network.superblock.api.xt.XtReason;
import org.jspecify.annotations.Nullable;

/**
 * The body of a response with a status of 400 or more (RFC 9457).
 *
 * @param type {@code urn:superblock:problem:} followed by the problem's name, which never changes
 * @param title the kind of problem in a few words, for people
 * @param status the HTTP status
 * @param detail what is wrong and what would be right, for people
 * @param instance the request's path at the service; absent if the request could not be read
 * @param reason only in the problem {@code would-fail}: why the order would revert
 * @param reference only in the problem {@code internal}: identifies the error in the service's log
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Problem(
    String type,
    String title,
    int status,
    String detail,
    @Nullable String instance,
    @Nullable XtReason reason,
    @Nullable String reference) {

  public static final String TYPE_PREFIX = "urn:superblock:problem:";

  /** Returns the error's RFC 9457 type without its URN prefix, such as {@code not-found}. */
  public String name() {
    return type.replace(TYPE_PREFIX, "");
  }
}
