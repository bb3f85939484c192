package network.superblock.service.http;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.superblock.api.Page;
import org.jspecify.annotations.Nullable;

/**
 * A request for one page of a list.
 *
 * @param limit the maximum number of items on the page
 * @param after the cursor of the previous page's last item; empty for the first page
 */
public record PageRequest(int limit, Optional<Cursor> after) {

  public static final int DEFAULT_LIMIT = 50;
  public static final int MAX_LIMIT = 500;

  /**
   * Reads the query parameters {@code limit} and {@code cursor}, either of which may be absent.
   *
   * @throws ProblemException if one of them is not valid
   */
  public static PageRequest of(@Nullable Integer limit, @Nullable String cursor) {
    if (limit != null && (limit < 1 || limit > MAX_LIMIT)) {
      throw ProblemType.INVALID_PARAMETER.exception("limit must lie between 1 and " + MAX_LIMIT);
    }
    return new PageRequest(
        limit == null ? DEFAULT_LIMIT : limit, Optional.ofNullable(cursor).map(Cursor::parse));
  }

  /** Returns how many items to query: the page size plus one, to detect a next page. */
  public int fetch() {
    return limit + 1;
  }

  /**
   * Builds the requested page and its next cursor.
   *
   * @param fetched up to {@link #fetch} items
   * @param key returns an item's cursor
   */
  public <T> Page<T> page(List<T> fetched, Function<? super T, Cursor> key) {
    if (fetched.size() <= limit) {
      return new Page<>(fetched, null);
    }
    var items = fetched.subList(0, limit);
    return new Page<>(items, key.apply(items.getLast()).text());
  }
}
