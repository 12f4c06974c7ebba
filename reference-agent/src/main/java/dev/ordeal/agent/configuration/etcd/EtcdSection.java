package dev.ordeal.agent.configuration.etcd;

import dev.ordeal.agent.configuration.values.BasicCredentials;
import dev.ordeal.agent.configuration.values.DcsKind;
import dev.ordeal.agent.configuration.values.DcsSection;
import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.configuration.values.Section;
import dev.ordeal.agent.configuration.values.TlsFiles;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Section {@code etcd3} or {@code etcd}.
 *
 * @param endpoints URLs of members or proxies, such as {@code http://10.0.0.1:2379}; may be empty
 *     with a {@code discovery}
 * @param discovery a domain whose SRV records name the members; without records {@code endpoints}
 *     are used
 * @param discoverySuffix of the SRV service's name
 * @param useProxies whether the endpoints are used as given, without querying the member list
 * @param authentication of an etcd user
 * @param meansVersion2 whether it is named {@code etcd}, which selects the v2 API in Patroni
 */
public record EtcdSection(
    List<URI> endpoints,
    Optional<String> discovery,
    Optional<String> discoverySuffix,
    boolean useProxies,
    boolean https,
    Optional<BasicCredentials> authentication,
    TlsFiles tls,
    boolean meansVersion2)
    implements DcsSection {
  static final int PORT = 2379;

  /** All keys, separated by blanks. */
  private static final String KEYS =
      "host hosts port url proxy srv srv_suffix protocol use_proxies username password cacert cert"
          + " key";

  /** The keys that can give the address, in the order of precedence. */
  private static final List<String> ADDRESS_KEYS = List.of("proxy", "url", "hosts", "host", "srv");

  public static final DcsKind KIND =
      new DcsKind(List.of("etcd3", "etcd"), KEYS, ADDRESS_KEYS, EtcdSection::of);

  private static final Pattern WITH_USER = Pattern.compile("([a-z]+://)([^/:@]+):([^/@]*)@([^@]+)");

  public EtcdSection {
    endpoints = List.copyOf(endpoints);
  }

  @Override
  public DcsKind kind() {
    return KIND;
  }

  /** Empty, with a problem noted, if it has no address. */
  public static Optional<EtcdSection> of(Section section) {
    Optional<String> where = ADDRESS_KEYS.stream().filter(section::has).findFirst();
    if (where.isEmpty()) {
      section.missing("hosts", "set one of host, hosts, url, proxy, srv");
      return Optional.empty();
    }
    String protocol = section.word("protocol", "http", List.of("http", "https"));
    List<URI> endpoints = endpoints(section, where.get(), protocol);
    if (endpoints.isEmpty() && !where.get().equals("srv")) {
      return Optional.empty();
    }
    boolean https =
        where.get().equals("srv")
            ? protocol.equals("https")
            : endpoints.getFirst().getScheme().equals("https");
    return Optional.of(
        new EtcdSection(
            endpoints,
            where.get().equals("proxy") ? Optional.empty() : section.text("srv"),
            section.text("srv_suffix"),
            where.get().equals("proxy") || section.truth("use_proxies", false),
            https,
            inAddress(section, where.get()).or(() -> BasicCredentials.of(section)),
            new TlsFiles(
                section.path("cert"),
                section.path("key"),
                Optional.empty(),
                section.path("cacert")),
            section.pathOf("hosts").startsWith("etcd.")));
  }

  private static List<URI> endpoints(Section section, String where, String protocol) {
    List<URI> endpoints = new ArrayList<>();
    if (where.equals("srv")) {
      return endpoints;
    }
    List<String> written = where.equals("hosts") ? section.texts(where) : one(section, where);
    int port = (int) section.whole("port", PORT, 1, 65535);
    for (String each : written) {
      Optional<URI> endpoint = endpoint(each, protocol, port);
      if (endpoint.isEmpty()) {
        section.wrong(where, "expected host:port or http://host:port, such as 10.0.0.1:2379");
      }
      endpoint.ifPresent(endpoints::add);
    }
    return endpoints;
  }

  /** The credentials in {@code http://user:password@host:port}, the form of a URL or a proxy. */
  private static Optional<BasicCredentials> inAddress(Section section, String where) {
    return Optional.of(where)
        .filter(key -> key.equals("url") || key.equals("proxy"))
        .flatMap(section::text)
        .map(WITH_USER::matcher)
        .filter(Matcher::matches)
        .map(parts -> new BasicCredentials(parts.group(2), parts.group(3)));
  }

  private static List<String> one(Section section, String key) {
    return section.text(key).stream()
        .map(text -> WITH_USER.matcher(text).replaceFirst("$1$4"))
        .toList();
  }

  private static Optional<URI> endpoint(String text, String protocol, int port) {
    String scheme = protocol;
    String rest = text.strip();
    int mark = rest.indexOf("://");
    if (mark >= 0) {
      scheme = rest.substring(0, mark);
      rest = rest.substring(mark + 3).replaceAll("/+$", "");
    }
    if (!scheme.equals("http") && !scheme.equals("https")) {
      return Optional.empty();
    }
    String prefix = scheme + "://";
    try {
      return HostAndPort.parse(rest, port).map(address -> URI.create(prefix + address));
    } catch (IllegalArgumentException impossible) {
      return Optional.empty();
    }
  }
}
