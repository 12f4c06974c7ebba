package dev.ordeal.agent.configuration.consul;

import dev.ordeal.agent.configuration.values.DcsKind;
import dev.ordeal.agent.configuration.values.DcsSection;
import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.configuration.values.Section;
import dev.ordeal.agent.configuration.values.TlsFiles;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Section {@code consul}.
 *
 * @param address of the Consul agent, such as {@code http://127.0.0.1:8500}
 * @param token ACL token
 * @param verify whether the Consul agent's certificate is verified
 * @param datacenter that of the Consul agent if absent
 * @param consistency {@code default}, {@code consistent} or {@code stale}
 * @param checks health checks whose failure ends the session
 * @param service present if the node is registered as a service
 */
public record ConsulSection(
    URI address,
    Optional<String> token,
    TlsFiles tls,
    boolean verify,
    Optional<String> datacenter,
    String consistency,
    List<String> checks,
    Optional<Service> service)
    implements DcsSection {
  public static final DcsKind KIND =
      new DcsKind(
          List.of("consul"),
          "host url port scheme token verify cacert cert key dc consistency checks register_service"
              + " service_tags service_check_interval service_check_tls_server_name",
          List.of("url", "host"),
          ConsulSection::of);

  private static final int PORT = 8500;
  private static final Pattern URL = Pattern.compile("(https?)://([^/@]+)/*");
  private static final Pattern INTERVAL =
      Pattern.compile("(?=.*[1-9])((\\d+(\\.\\d*)?|\\.\\d+)(ns|us|ms|s|m|h))+");

  public ConsulSection {
    checks = List.copyOf(checks);
  }

  /**
   * How the node is registered.
   *
   * @param tags in addition to the role, sorted
   * @param checkInterval a duration in Consul's syntax
   * @param checkTlsServerName the name that the check expects in the REST API's certificate
   */
  public record Service(
      List<String> tags, String checkInterval, Optional<String> checkTlsServerName) {
    public Service {
      tags = tags.stream().sorted().toList();
    }
  }

  /** Patroni's defaults for the Consul agent at {@code address}. */
  public static ConsulSection at(URI address) {
    return new ConsulSection(
        address,
        Optional.empty(),
        TlsFiles.NONE,
        true,
        Optional.empty(),
        "default",
        List.of(),
        Optional.empty());
  }

  /** Empty, with a problem noted, if its address is invalid. */
  public static Optional<ConsulSection> of(Section section) {
    Optional<URI> address = section.has("url") ? fromUrl(section) : fromHost(section);
    var tls =
        new TlsFiles(
            section.path("cert"), section.path("key"), Optional.empty(), section.path("cacert"));
    // As in Patroni, a certificate authority turns verification on.
    boolean verify = section.truth("verify", true) || tls.authorities().isPresent();
    Optional<String> token = section.text("token").map(String::strip);
    Optional<String> datacenter = section.text("dc");
    String consistency =
        section.word("consistency", "default", List.of("default", "consistent", "stale"));
    List<String> checks = section.texts("checks");
    Optional<Service> service = service(section);
    return address.map(
        at -> new ConsulSection(at, token, tls, verify, datacenter, consistency, checks, service));
  }

  private static Optional<URI> fromUrl(Section section) {
    Optional<String> written = section.text("url");
    if (written.isEmpty()) {
      return fromHost(section);
    }
    Matcher url = URL.matcher(written.get().strip());
    Optional<URI> address =
        url.matches()
            ? HostAndPort.parse(url.group(2), PORT).flatMap(at -> uri(url.group(1), at))
            : Optional.empty();
    if (address.isEmpty()) {
      section.wrong("url", "expected http://host:port or https://host:port");
    }
    return address;
  }

  private static Optional<URI> fromHost(Section section) {
    String scheme = section.word("scheme", "http", List.of("http", "https"));
    Optional<URI> address =
        HostAndPort.parse(section.text("host").orElse("127.0.0.1").strip(), PORT)
            .map(at -> new HostAndPort(at.host(), (int) section.whole("port", at.port(), 1, 65535)))
            .flatMap(at -> uri(scheme, at));
    if (address.isEmpty()) {
      section.wrong("host", "expected host:port of one Consul agent, such as 127.0.0.1:8500");
    }
    return address;
  }

  private static Optional<URI> uri(String scheme, HostAndPort at) {
    try {
      return Optional.of(URI.create(scheme + "://" + at)).filter(uri -> uri.getPath().isEmpty());
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  private static Optional<Service> service(Section section) {
    String interval = section.text("service_check_interval").orElse("5s");
    if (!INTERVAL.matcher(interval).matches()) {
      section.wrong("service_check_interval", "expected a duration with its unit, such as 5s");
    }
    var service =
        new Service(
            section.texts("service_tags"), interval, section.text("service_check_tls_server_name"));
    return section.truth("register_service", false) ? Optional.of(service) : Optional.empty();
  }

  @Override
  public DcsKind kind() {
    return KIND;
  }

  /** Without the token. */
  @Override
  public String toString() {
    return "ConsulSection[" + address + "]";
  }
}
