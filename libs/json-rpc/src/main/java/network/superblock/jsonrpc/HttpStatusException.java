package network.superblock.jsonrpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import okhttp3.HttpUrl;
import okhttp3.Response;

/** A node returned an HTTP error. The message includes the start of the response body. */
public final class HttpStatusException extends IOException {

  /** How many bytes of an HTTP error's body are read for the exception's message. */
  public static final int BYTES_READ = 1_024;

  private static final long serialVersionUID = 1;
  private static final int SHOWN = 120;

  public HttpStatusException(Response response, byte[] body) {
    super(describe(response.code(), excerptOf(body, response.request().url())));
  }

  private static String describe(int status, String excerpt) {
    var message = "HTTP status " + status + (excerpt.isEmpty() ? "" : ": " + excerpt);
    return status == 403 && excerpt.contains("invalid host")
        ? message
            + "; geth serves only the host names in --http.vhosts and --authrpc.vhosts: add"
            + " the one of its address"
        : message;
  }

  private static String excerptOf(byte[] body, HttpUrl url) {
    var text =
        UrlSecrets.removedFrom(new String(body, 0, Math.min(body.length, BYTES_READ), UTF_8), url);
    var line = text.replaceAll("[\\s\\p{Cc}]+", " ").strip();
    return line.length() <= SHOWN ? line : line.substring(0, SHOWN) + "...";
  }
}
