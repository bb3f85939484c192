package network.superblock.service.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A Postgres URL in libpq's form, with its credentials split off. The drivers and the chart get the
 * URL without them, because they quote it in errors.
 */
public final class PostgresUrl {

  private static final String HOST = "(?:[-\\w.]+|\\[[\\p{XDigit}:.]+])(?::\\d{1,5})?";
  private static final String PARAMETER = "[\\w.]+=[^&\\s\"\\\\]+";
  private static final Pattern FORM =
      Pattern.compile(
          "(?:jdbc:)?postgres(?:ql)?://(?:(?<user>[^:@/]+)(?::(?<password>.+)?)?@)??"
              + "(?<database>%1$s(?:,%1$s)*/[-\\w.%%]+)(?:\\?(?<query>%2$s(?:&%2$s)*))?"
                  .formatted(HOST, PARAMETER));
  private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})|\\$\\{");
  private static final List<String> SSL_MODES =
      List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full");

  /** R2DBC's names for the TLS parameters. The JDBC driver uses libpq's. */
  private static final Map<String, String> R2DBC_NAMES =
      Map.of(
          "sslmode",
          "sslMode",
          "sslrootcert",
          "sslRootCert",
          "sslcert",
          "sslCert",
          "sslkey",
          "sslKey");

  /** The parameters with which libpq and the JDBC driver choose among several hosts. */
  private static final List<String> TARGETS = List.of("target_session_attrs", "targetServerType");

  private final String database;
  private final Map<String, String> parameters;
  private final Optional<String> user;
  private final Optional<String> password;

  private PostgresUrl(
      String database,
      Map<String, String> parameters,
      Optional<String> user,
      Optional<String> password) {
    this.database = database;
    this.parameters = parameters;
    this.user = user;
    this.password = password;
  }

  /**
   * Parses a URL, whose credentials may be in its user info or in its query.
   *
   * @param source names the setting or option in an error
   * @throws IllegalArgumentException if the URL is malformed; the message does not quote it
   */
  public static PostgresUrl parse(String source, String text) {
    var url = FORM.matcher(text);
    if (!url.matches() || BAD_ESCAPE.matcher(text).find()) {
      throw new IllegalArgumentException(
          source + " takes postgresql://user:password@host:5432/database. Write % as %25");
    }
    var parameters = parameters(source, Optional.ofNullable(url.group("query")));
    var user =
        Optional.ofNullable(parameters.remove("user"))
            .or(() -> Optional.ofNullable(url.group("user")));
    var password =
        Optional.ofNullable(parameters.remove("password"))
            .or(() -> Optional.ofNullable(url.group("password")));
    if (parameters.keySet().stream().anyMatch(name -> name.matches("(?i).*password.*"))) {
      throw new IllegalArgumentException(
          source + " takes no password except the user's. Use an sslkey that is not encrypted");
    }
    if (!SSL_MODES.contains(parameters.getOrDefault("sslmode", "prefer"))) {
      throw new IllegalArgumentException(source + ": sslmode must be one of " + SSL_MODES);
    }
    for (var name : TARGETS) {
      var target = parameters.remove(name);
      if (target != null && !target.matches("any|read-write|primary|master")) {
        throw new IllegalArgumentException(source + " must lead to the primary. Remove " + name);
      }
    }
    return new PostgresUrl(
        url.group("database"),
        parameters,
        user.map(PostgresUrl::decoded),
        password.map(PostgresUrl::decoded));
  }

  /**
   * Splits a query. Accepts R2DBC's spelling of the TLS parameters too, which the JDBC driver would
   * ignore, and so connect without verifying the server.
   */
  private static Map<String, String> parameters(String source, Optional<String> query) {
    var parameters = new LinkedHashMap<String, String>();
    for (var parameter : query.map(it -> List.of(it.split("&"))).orElse(List.of())) {
      var parts = parameter.split("=", 2);
      var lowerCase = parts[0].toLowerCase(Locale.ROOT);
      var name = R2DBC_NAMES.containsKey(lowerCase) ? lowerCase : parts[0];
      if (parameters.put(name, parts[1]) != null) {
        throw new IllegalArgumentException(source + " repeats a parameter");
      }
    }
    return parameters;
  }

  /** Percent-decodes a part of a URL. Unlike form decoding, it does not turn '+' into a space. */
  private static String decoded(String part) {
    return URLDecoder.decode(part.replace("+", "%2B"), UTF_8);
  }

  public Optional<String> user() {
    return user;
  }

  public Optional<String> password() {
    return password;
  }

  /** Returns a parameter's decoded value, by its name in libpq. */
  public Optional<String> parameter(String name) {
    return Optional.ofNullable(parameters.get(name)).map(PostgresUrl::decoded);
  }

  /** Returns the JDBC driver's URL. Of several hosts, it selects the primary. */
  public String jdbc() {
    return "jdbc:postgresql:" + spelled(forDrivers(), name -> name);
  }

  /** Returns R2DBC's URL. Of several hosts, it selects the primary. */
  public String r2dbc() {
    return (hasSeveralHosts() ? "r2dbc:postgresql:failover:" : "r2dbc:postgresql:")
        + spelled(forDrivers(), name -> R2DBC_NAMES.getOrDefault(name, name));
  }

  /** Returns the URL without its credentials. */
  @Override
  public String toString() {
    return "postgresql:" + spelled(parameters, name -> name);
  }

  private boolean hasSeveralHosts() {
    return database.contains(",");
  }

  private Map<String, String> forDrivers() {
    var all = new LinkedHashMap<>(parameters);
    if (hasSeveralHosts()) {
      all.put("targetServerType", "primary");
    }
    return all;
  }

  private String spelled(Map<String, String> shown, UnaryOperator<String> names) {
    var query =
        shown.entrySet().stream()
            .map(it -> names.apply(it.getKey()) + "=" + it.getValue())
            .collect(joining("&"));
    return "//" + database + (query.isEmpty() ? "" : "?" + query);
  }
}
