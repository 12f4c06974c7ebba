package dev.ordeal.environment.plan;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A libpq URI, a libpq connection string or a JDBC URL.
 *
 * @param options by libpq's keywords; those that only the JDBC driver has keep their names
 */
public record DatabaseUrl(SortedMap<String, String> options) {
  public static final String PASSWORD = "password";
  public static final String TARGET = "target_session_attrs";

  private static final Pattern URI =
      Pattern.compile(
          "(?<jdbc>jdbc:)?postgres(?:ql)?://(?:(?<user>[^:/?]*)(?::(?<password>[^/?]*))?@)?(?<hosts>[^/?]*)(?:/(?<dbname>[^?]*))?(?:\\?(?<query>.*))?");
  private static final Pattern PAIR =
      Pattern.compile("\\G\\s*(\\w+)\\s*=\\s*(?:'((?:\\\\.|[^'\\\\])*)'|([^\\s']+))\\s*");
  private static final Pattern HOST = Pattern.compile("(?:\\[(.*)]|([^:]*))(?::(.*))?");
  private static final List<String> TARGETS =
      List.of("any", "read-write", "primary", "read-only", "standby", "prefer-standby");

  /** Each has a variable, named PG and the keyword without its underscores. */
  private static final List<String> KEYWORDS =
      List.of(
          "host",
          "port",
          "dbname",
          "user",
          PASSWORD,
          "passfile",
          "options",
          TARGET,
          "channel_binding",
          "sslmode",
          "sslrootcert",
          "sslcert",
          "sslkey",
          "sslpassword",
          "sslnegotiation");

  /**
   * Keywords that choose the server or restrict the trust in it, and that Ordeal cannot obey. Each
   * has the values that ask for nothing else than Ordeal does anyway.
   */
  private static final SortedMap<String, List<String>> UNSUPPORTED =
      new TreeMap<>(
          Map.of(
              "service",
              List.of(),
              "hostaddr",
              List.of(),
              "sslcrl",
              List.of(),
              "sslcrldir",
              List.of(),
              "require_auth",
              List.of(),
              "gssencmode",
              List.of("disable", "prefer"),
              "sslsni",
              List.of("1"),
              "sslcertmode",
              List.of("allow"),
              "ssl_min_protocol_version",
              List.of("TLSv1", "TLSv1.1", "TLSv1.2"),
              "ssl_max_protocol_version",
              List.of("TLSv1.3")));

  private static final List<String> SSL_MODES =
      List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full");

  /** These affect neither the choice of the server nor the trust in it. */
  private static final Pattern IGNORED =
      Pattern.compile(
          "(?i).*timeout|.*keepalive.*|(fallback_)?application_?name|load_?balance_?hosts"
              + "|hostRecheckSeconds|prepareThreshold|preparedStatementCache.*|reWriteBatchedInserts|client_encoding"
              + "|sslcompression|stringtype|defaultRowFetchSize|binaryTransfer.*|tcpNoDelay|assumeMinServerVersion"
              + "|autosave|cleanupSavepoints|preferQueryMode|logServerErrorDetail|logUnclosedConnections|loggerLevel");

  public DatabaseUrl {
    options = new TreeMap<>(options);
  }

  /**
   * @throws IllegalArgumentException with a message that has no password
   */
  public static DatabaseUrl parse(String text) {
    SortedMap<String, String> options = new TreeMap<>();
    Matcher uri = URI.matcher(text);
    if (uri.matches()) {
      readUri(uri, options);
    } else if (PAIR.matcher(text).replaceAll("").isEmpty()) {
      PAIR.matcher(text)
          .results()
          .forEach(pair ->
              putNamed(
                  options,
                  pair.group(1),
                  Objects.requireNonNullElse(pair.group(2), pair.group(3))
                      .replaceAll("\\\\(.)", "$1")));
    } else {
      throw new IllegalArgumentException("this is not a URL of PostgreSQL");
    }
    return new DatabaseUrl(options).checked();
  }

  private static void readUri(Matcher uri, SortedMap<String, String> options) {
    if (Pattern.compile("/[^/?]*@|[?&][^=&]*@")
        .matcher(uri.group().substring(uri.end("hosts")))
        .find()) {
      throw new IllegalArgumentException(
          "a / or ? in the user or password must be percent-encoded");
    }
    UnaryOperator<String> decoded =
        part -> {
          if (Pattern.compile("%(?!\\p{XDigit}{2})").matcher(part).find()) {
            throw new IllegalArgumentException("the URL has a percent sign that encodes nothing");
          }
          return URLDecoder.decode(
              uri.group("jdbc") == null ? part.replace("+", "%2B") : part, StandardCharsets.UTF_8);
        };
    for (String key : List.of("user", PASSWORD, "dbname")) {
      put(options, key, decoded.apply(Objects.toString(uri.group(key), "")));
    }
    List<Matcher> hosts =
        Stream.of(uri.group("hosts").split(",", -1))
            .map(HOST::matcher)
            .filter(Matcher::matches)
            .toList();
    put(
        options,
        "host",
        hosts.stream()
            .map(host -> Objects.requireNonNullElse(host.group(1), host.group(2)))
            .collect(Collectors.joining(",")));
    put(
        options,
        "port",
        hosts.stream()
            .map(host -> Objects.toString(host.group(3), ""))
            .collect(Collectors.joining(","))
            .replaceFirst("^,+$", ""));
    for (String pair : Objects.toString(uri.group("query"), "").split("&", -1)) {
      String[] parts = pair.split("=", 2);
      String value = parts.length == 2 ? decoded.apply(parts[1]) : "true";
      if (uri.group("jdbc") == null && pair.equals("ssl=true")) {
        options.put("sslmode", "require");
      } else if (!pair.isEmpty()) {
        putNamed(options, parts[0], value);
      }
    }
  }

  /** In libpq an empty value hides the variable, which a URL without that option would obey. */
  private static void putNamed(Map<String, String> options, String key, String value) {
    if (value.isEmpty() && KEYWORDS.contains(key) && !key.endsWith(PASSWORD)) {
      throw new IllegalArgumentException("the connection option `" + key + "` is empty");
    }
    put(options, key, value);
  }

  private static void put(Map<String, String> options, String key, String value) {
    if (value.isEmpty()
        || IGNORED.matcher(key).matches()
        || isHarmless(key.replace("gssEncMode", "gssencmode"), value)) {
      return;
    }
    switch (key) {
      case "targetServerType" ->
          options.put(
              TARGET,
              value
                  .replace("master", "primary")
                  .replaceFirst("(?i)secondary|slave", "standby")
                  .replace("preferstandby", "prefer-standby"));
      case "channelBinding" -> options.put("channel_binding", value);
      case "sslNegotiation" -> options.put("sslnegotiation", value);
      case "ssl", "currentSchema" -> options.put(key, value);
      default -> {
        if (!KEYWORDS.contains(key)) {
          throw new IllegalArgumentException(
              "the connection option `" + key + "` is not supported");
        }
        options.put(key, value);
      }
    }
  }

  private static boolean isHarmless(String key, String value) {
    return UNSUPPORTED.getOrDefault(key, List.of()).contains(value);
  }

  private static String variable(String key) {
    return "PG" + key.replace("dbname", "database").replace("_", "").toUpperCase(Locale.ROOT);
  }

  private DatabaseUrl checked() {
    List<String> ports = list("port");
    if (!list("host").stream().allMatch(host -> host.matches("[\\w.:-]*"))) {
      throw new IllegalArgumentException("a host must be a name or an IP address");
    }
    if (!ports.stream()
            .allMatch(port ->
                port.isEmpty()
                    || (port.matches("[1-9]\\d{0,4}") && Integer.parseInt(port) < 1 << 16))
        || (ports.size() > 1 && ports.size() != list("host").size())) {
      throw new IllegalArgumentException("each host needs one valid port");
    }
    if (!TARGETS.contains(options.getOrDefault(TARGET, "any"))) {
      throw new IllegalArgumentException(TARGET + " must be one of " + String.join(", ", TARGETS));
    }
    return this;
  }

  private List<String> list(String key) {
    return List.of(options.getOrDefault(key, "").split(",", -1));
  }

  /**
   * With what libpq's variables add.
   *
   * @throws IllegalArgumentException if there is no host, or a variable is invalid or not supported
   */
  public DatabaseUrl with(Map<String, String> variables) {
    SortedMap<String, String> all = new TreeMap<>();
    for (String key : UNSUPPORTED.keySet()) {
      String value = variables.getOrDefault(variable(key), "");
      if (!value.isEmpty() && !isHarmless(key, value)) {
        throw new IllegalArgumentException(
            "the variable " + variable(key) + " is set, but not supported");
      }
    }
    if (variables.getOrDefault("PGREQUIRESSL", "").startsWith("1")) {
      all.put("sslmode", "require");
    }
    KEYWORDS.forEach(key -> put(all, key, variables.getOrDefault(variable(key), "")));
    // The JDBC driver's switch.
    if (Boolean.parseBoolean(options.get("ssl"))) {
      all.put("sslmode", "verify-full");
    }
    all.putAll(options);
    all.remove("ssl");
    if (!SSL_MODES.contains(all.getOrDefault("sslmode", "prefer"))) {
      throw new IllegalArgumentException("sslmode must be one of " + String.join(", ", SSL_MODES));
    }
    all.putIfAbsent("user", System.getProperty("user.name"));
    all.putIfAbsent("dbname", all.getOrDefault("user", ""));
    var url = new DatabaseUrl(all).checked();
    if (url.list("host").contains("")) {
      throw new IllegalArgumentException("no host is given, and PGHOST is not set");
    }
    return url;
  }

  /** As {@code host:port}, with brackets around an IPv6 address. */
  public List<String> hosts() {
    List<String> hosts = list("host");
    List<String> ports = list("port");
    return IntStream.range(0, hosts.size())
        .mapToObj(i ->
            hosts.get(i).replaceFirst(".*:.*", "[$0]")
                + ":"
                + ports.get(i % ports.size()).replaceFirst("^$", "5432"))
        .toList();
  }

  public List<String> passwords() {
    return Stream.of(PASSWORD, "sslpassword")
        .flatMap(key -> Stream.ofNullable(options.get(key)))
        .toList();
  }

  /** A connection string without the passwords. */
  @Override
  public String toString() {
    return options.entrySet().stream()
        .filter(option -> !option.getKey().endsWith(PASSWORD))
        .map(option ->
            option.getKey()
                + "="
                + (option.getValue().matches("[^\\s'\\\\]+")
                    ? option.getValue()
                    : "'" + option.getValue().replaceAll("['\\\\]", "\\\\$0") + "'"))
        .collect(Collectors.joining(" "));
  }

  /** The same servers and login, in another database. */
  public DatabaseUrl inDatabase(String name) {
    SortedMap<String, String> all = new TreeMap<>(options);
    all.put("dbname", name);
    return new DatabaseUrl(all);
  }
}
