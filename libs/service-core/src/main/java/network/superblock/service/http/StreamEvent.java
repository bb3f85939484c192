package network.superblock.service.http;

/**
 * One event of a stream.
 *
 * @param id positive and increasing; a reconnecting client sends it as {@code Last-Event-ID}
 * @param type the SSE event name, which is part of the API
 */
public record StreamEvent<T>(long id, String type, T data) {

  public StreamEvent {
    if (id <= 0) {
      throw new IllegalArgumentException("event id must be positive: " + id);
    }
  }
}
