package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.BasicCredentials;
import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.configuration.values.ListenAddress;
import dev.ordeal.agent.configuration.values.Section;
import dev.ordeal.agent.configuration.values.TlsFiles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Section {@code restapi}.
 *
 * @param listen where it listens, port 8008 by default; a port alone means every address
 * @param connectAddress the address for other members
 * @param authentication the credentials that unsafe requests must present
 * @param tls enables https if it has a certificate
 * @param ciphers in OpenSSL's syntax
 * @param allowList hosts, addresses and networks that may send unsafe requests; empty means all
 *     unless {@code allowListIncludesMembers}
 * @param extraHeaders of every response
 * @param extraHttpsHeaders of every response over https, in addition
 */
public record RestApiSection(
    ListenAddress listen,
    HostAndPort connectAddress,
    Optional<BasicCredentials> authentication,
    TlsFiles tls,
    Optional<String> ciphers,
    VerifyClient verifyClient,
    List<String> allowList,
    boolean allowListIncludesMembers,
    SortedMap<String, String> extraHeaders,
    SortedMap<String, String> extraHttpsHeaders,
    Duration handshakeTimeout,
    Duration requestTimeout,
    ServerTokens serverTokens) {
  static final int PORT = 8008;

  /** In seconds; a socket takes its timeout as an int of milliseconds. */
  private static final long LONGEST_TIMEOUT = Integer.MAX_VALUE / 1000;

  /** Whether clients must present a certificate: never, for unsafe requests, or always. */
  public enum VerifyClient {
    NONE,
    OPTIONAL,
    REQUIRED
  }

  /** The content of the header {@code Server}. */
  public enum ServerTokens {
    ORIGINAL,
    MINIMAL,
    PRODUCT_ONLY
  }

  public RestApiSection {
    allowList = List.copyOf(allowList);
  }

  /** {@code http} or {@code https}. */
  public String scheme() {
    return tls.certificate().isPresent() ? "https" : "http";
  }

  /** The member's {@code api_url}. */
  public String url() {
    return scheme() + "://" + connectAddress + "/patroni";
  }

  /** Empty, with a problem noted, if the address to listen on is missing or invalid. */
  static Optional<RestApiSection> of(Section section) {
    Optional<ListenAddress> listen =
        section
            .text("listen")
            .filter(text -> text.startsWith(":"))
            .flatMap(port -> ListenAddress.parse("*" + port, PORT))
            .or(() -> section.listenAddress("listen", PORT));
    if (!section.has("listen")) {
      section.missing("listen", "set it to the host:port on which the REST API listens");
    }
    Optional<HostAndPort> connect = section.address("connect_address", PORT);
    return listen.map(address ->
        new RestApiSection(
            address,
            connect.orElse(new HostAndPort(address.hosts().getFirst(), address.port())),
            BasicCredentials.of(section.section("authentication")),
            new TlsFiles(
                section.path("certfile"),
                section.path("keyfile"),
                section.text("keyfile_password"),
                section.path("cafile")),
            section.text("ciphers"),
            verifyClient(section),
            section.texts("allowlist"),
            section.truth("allowlist_include_members", false),
            section.textsByName("http_extra_headers"),
            section.textsByName("https_extra_headers"),
            timeout(section, "handshake_timeout", 2),
            timeout(section, "request_timeout", 5),
            serverTokens(section)));
  }

  /** As in Patroni, a smaller number counts as one second. */
  private static Duration timeout(Section section, String key, long seconds) {
    return Duration.ofSeconds(
        Math.max(1, section.whole(key, seconds, Integer.MIN_VALUE, LONGEST_TIMEOUT)));
  }

  private static VerifyClient verifyClient(Section section) {
    return switch (section.word("verify_client", "none", List.of("none", "optional", "required"))) {
      case "optional" -> VerifyClient.OPTIONAL;
      case "required" -> VerifyClient.REQUIRED;
      default -> VerifyClient.NONE;
    };
  }

  private static ServerTokens serverTokens(Section section) {
    return switch (section.word(
        "server_tokens", "Original", List.of("Original", "Minimal", "ProductOnly"))) {
      case "Minimal" -> ServerTokens.MINIMAL;
      case "ProductOnly" -> ServerTokens.PRODUCT_ONLY;
      default -> ServerTokens.ORIGINAL;
    };
  }
}
