package dev.ordeal.agent.rest;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Section {@code restapi} of the file.
 *
 * @param listenHost an address or host name; empty or {@code *} for all addresses
 * @param listenPort 0 for any free port
 * @param connectAddress {@code host:port} at which other members reach this agent
 * @param credentials required by the methods that change something
 * @param allowlist host names, addresses and networks such as {@code 10.0.0.0/8} from which those
 *     methods may be called; empty for all
 * @param allowlistIncludeMembers whether the hosts of the members' {@code api_url} belong to it
 * @param tls if present, the listener uses TLS
 * @param extraHeaders of every response ({@code http_extra_headers})
 * @param secureExtraHeaders of every response over TLS ({@code https_extra_headers})
 */
public record RestSettings(
    String listenHost,
    int listenPort,
    String connectAddress,
    Optional<Credentials> credentials,
    List<String> allowlist,
    boolean allowlistIncludeMembers,
    Optional<Tls> tls,
    Map<String, String> extraHeaders,
    Map<String, String> secureExtraHeaders,
    ServerTokens serverTokens,
    Timeouts timeouts) {

  /**
   * How long the listener waits for a client.
   *
   * @param handshake for each message of the TLS handshake
   * @param request for the head of the request, again for its body, and for the response to be read
   */
  public record Timeouts(Duration handshake, Duration request) {
    /** For listeners that are not configured by a file. */
    public static final Timeouts GENEROUS =
        new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(10));
  }

  /** User name and password for HTTP Basic authentication. */
  public record Credentials(String username, String password) {
    @Override
    public String toString() {
      return "Credentials[username=" + username + "]";
    }
  }

  /**
   * PEM files of the listener.
   *
   * @param certificateFile the chain, the server's own certificate first; may contain the key as
   *     well
   * @param keyFile the private key, if it is not in {@code certificateFile}
   * @param authorityFile the authorities of trusted client certificates; without it none is trusted
   * @param ciphers the suites of TLS 1.2, in OpenSSL's syntax; empty for Java's defaults
   */
  public record Tls(
      Path certificateFile,
      Optional<Path> keyFile,
      Optional<String> keyPassword,
      Optional<Path> authorityFile,
      VerifyClient verifyClient,
      Optional<String> ciphers) {
    @Override
    public String toString() {
      return "Tls[certificateFile=" + certificateFile + ", verifyClient=" + verifyClient + "]";
    }
  }

  /** Whether clients must present a certificate. */
  public enum VerifyClient {
    /** No certificate is requested. */
    NONE,
    /** Required by the methods that change something. */
    OPTIONAL,
    /** Required for every connection. */
    REQUIRED
  }

  /** The content of the header {@code Server}. */
  public enum ServerTokens {
    ORIGINAL,
    MINIMAL,
    PRODUCT_ONLY
  }

  public RestSettings {
    if (listenPort < 0 || listenPort > 65_535) {
      throw new IllegalArgumentException(
          "invalid port " + listenPort + " in restapi.listen: must be between 0 and 65535");
    }
    allowlist = List.copyOf(allowlist);
    extraHeaders = Collections.unmodifiableMap(new LinkedHashMap<>(extraHeaders));
    secureExtraHeaders = Collections.unmodifiableMap(new LinkedHashMap<>(secureExtraHeaders));
  }

  /** A listener without TLS and access rules. */
  public static RestSettings open(String listenHost, int listenPort, String connectAddress) {
    return new RestSettings(
        listenHost,
        listenPort,
        connectAddress,
        Optional.empty(),
        List.of(),
        false,
        Optional.empty(),
        Map.of(),
        Map.of(),
        ServerTokens.ORIGINAL,
        Timeouts.GENEROUS);
  }

  /** {@code api_url} of the member key. */
  public String apiUrl() {
    return (tls.isPresent() ? "https://" : "http://") + connectAddress + "/patroni";
  }

  /** The headers of every response, in the order of the file. */
  Map<String, String> headers(String version) {
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put(
        "Server",
        switch (serverTokens) {
          case ORIGINAL -> "ordeal-reference-agent";
          case MINIMAL -> "Patroni/" + version;
          case PRODUCT_ONLY -> "Patroni";
        });
    headers.putAll(extraHeaders);
    if (tls.isPresent()) {
      headers.putAll(secureExtraHeaders);
    }
    return headers;
  }
}
