package dev.ordeal.agent.rest;

import java.net.InetAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * A request, independent of its connection.
 *
 * @param method {@code GET} and so on
 * @param path as sent, still percent-encoded, but with exactly one leading slash: vip-manager
 *     requests {@code //leader}
 * @param query the first value of each parameter, decoded; parameters without value are omitted
 * @param body read on demand
 * @param authorization the header of that name
 * @param caller the client's address
 * @param clientCertificate whether the client presented a trusted certificate
 * @param patience how long a health check may wait for the node to pass it; zero for not at all
 */
public record RestRequest(
    String method,
    String path,
    Map<String, String> query,
    Body body,
    Optional<String> authorization,
    InetAddress caller,
    boolean clientCertificate,
    Duration patience) {

  private static final Pattern BEFORE_PATH = Pattern.compile("^(?:[a-zA-Z]+://[^/]*)?/*");

  public RestRequest {
    query = Collections.unmodifiableMap(new LinkedHashMap<>(query));
  }

  /** The body of a request, read only on demand. */
  public interface Body {
    /** The announced number of bytes; empty if none is announced. */
    OptionalLong length();

    /**
     * Reads the whole body; may be called once.
     *
     * @throws java.io.UncheckedIOException when the client disconnects or takes too long
     */
    String text();
  }

  private record Text(Optional<String> written) implements Body {
    @Override
    public OptionalLong length() {
      return written.map(text -> OptionalLong.of(text.length())).orElse(OptionalLong.empty());
    }

    @Override
    public String text() {
      return written.orElse("");
    }
  }

  /** A request from this machine without credentials, for the simulation and tests. */
  public static RestRequest local(String method, String target, Optional<String> body) {
    return new RestRequest(
        method,
        pathOf(target),
        queryOf(target),
        new Text(body),
        Optional.empty(),
        InetAddress.getLoopbackAddress(),
        false,
        Duration.ZERO);
  }

  /** The same request with this {@code patience}. */
  public RestRequest patient(Duration patience) {
    return new RestRequest(
        method, path, query, body, authorization, caller, clientCertificate, patience);
  }

  /** The first part of the path: {@code config}. */
  public String resource() {
    int slash = path.indexOf('/', 1);
    return slash < 0 ? path.substring(1) : path.substring(1, slash);
  }

  /** The path of a request target, without the host that a proxy may have added. */
  static String pathOf(String target) {
    return "/" + BEFORE_PATH.matcher(target.substring(0, end(target))).replaceFirst("");
  }

  /** The first value of each query parameter. */
  static Map<String, String> queryOf(String target) {
    Map<String, String> query = new LinkedHashMap<>();
    for (String part :
        target.substring(Math.min(end(target) + 1, target.length())).split("&", -1)) {
      int equals = part.indexOf('=');
      if (equals > 0 && equals < part.length() - 1) {
        query.putIfAbsent(decode(part.substring(0, equals)), decode(part.substring(equals + 1)));
      }
    }
    return query;
  }

  private static int end(String target) {
    int mark = target.indexOf('?');
    return mark < 0 ? target.length() : mark;
  }

  private static String decode(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return text;
    }
  }
}
