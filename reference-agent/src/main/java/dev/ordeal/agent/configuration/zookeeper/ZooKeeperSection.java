package dev.ordeal.agent.configuration.zookeeper;

import dev.ordeal.agent.configuration.values.DcsKind;
import dev.ordeal.agent.configuration.values.DcsSection;
import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.configuration.values.Section;
import dev.ordeal.agent.configuration.values.TlsFiles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Section {@code zookeeper}.
 *
 * @param chroot the path after the last host, which precedes the namespace; empty without one
 * @param tls empty without {@code use_ssl}
 * @param verify what is checked in the server's certificate
 * @param permissions on the nodes that the agent creates, by the subject of a client certificate;
 *     if there are none, everyone has all
 * @param credentials by authentication scheme
 */
public record ZooKeeperSection(
    List<HostAndPort> hosts,
    String chroot,
    Optional<TlsFiles> tls,
    Verification verify,
    Map<String, Set<Permission>> permissions,
    Map<String, String> credentials)
    implements DcsSection {
  public static final DcsKind KIND =
      new DcsKind(
          List.of("zookeeper"),
          "hosts use_ssl cacert cert key key_password verify verify_hostname set_acls auth_data",
          List.of("hosts"),
          ZooKeeperSection::of);

  /** Not a scheme of the server: with it Patroni logs in by SASL, with DIGEST-MD5. */
  public static final String SASL = "sasl";

  private static final int PORT = 2181;

  /** Each includes the ones before it. */
  public enum Verification {
    NONE,
    /** As in Patroni. */
    AUTHORITY,
    HOST_NAME
  }

  /** What an ACL may allow. */
  public enum Permission {
    READ,
    WRITE,
    CREATE,
    DELETE,
    ADMIN,
    ALL
  }

  public ZooKeeperSection {
    hosts = List.copyOf(hosts);
  }

  /** Without encryption and authentication. */
  public static ZooKeeperSection only(List<HostAndPort> hosts) {
    return new ZooKeeperSection(
        hosts, "", Optional.empty(), Verification.HOST_NAME, Map.of(), Map.of());
  }

  private static Optional<ZooKeeperSection> of(Section section) {
    if (!section.has("hosts")) {
      section.missing("hosts", "list the members, for example [10.0.0.1:2181, 10.0.0.2:2181]");
      return Optional.empty();
    }
    String[] parts = String.join(",", section.texts("hosts")).split("/", 2);
    List<HostAndPort> hosts = new ArrayList<>();
    for (String host : parts[0].split(",", -1)) {
      Optional<HostAndPort> address = HostAndPort.parse(host.strip(), PORT);
      if (address.isEmpty() || (parts.length == 2 && !parts[1].matches("([^/,:]+/?)*"))) {
        section.wrong("hosts", "expected host:port for each member, such as 10.0.0.1:2181");
        return Optional.empty();
      }
      hosts.add(address.get());
    }
    var files =
        new TlsFiles(
            section.path("cert"),
            section.path("key"),
            section.text("key_password"),
            section.path("cacert"));
    return Optional.of(
        new ZooKeeperSection(
            hosts.stream().distinct().toList(),
            parts.length == 2 ? "/" + parts[1] : "",
            section.truth("use_ssl", false) ? Optional.of(files) : Optional.empty(),
            verification(section),
            permissions(section.section("set_acls")),
            credentials(section)));
  }

  private static Verification verification(Section section) {
    Verification wanted =
        section.truth("verify_hostname", true) ? Verification.HOST_NAME : Verification.AUTHORITY;
    return section.truth("verify", true) ? wanted : Verification.NONE;
  }

  private static Map<String, Set<Permission>> permissions(Section acls) {
    Map<String, Set<Permission>> permissions = new TreeMap<>();
    for (String subject : acls.values().keySet()) {
      Set<Permission> allowed = EnumSet.noneOf(Permission.class);
      for (String name : acls.texts(subject)) {
        Arrays.stream(Permission.values())
            .filter(each -> each.name().equalsIgnoreCase(name))
            .findAny()
            .ifPresentOrElse(
                allowed::add,
                () ->
                    acls.wrong(
                        subject, "expected a list of READ, WRITE, CREATE, DELETE, ADMIN or ALL"));
      }
      permissions.put(subject, allowed);
    }
    return permissions;
  }

  private static Map<String, String> credentials(Section section) {
    Map<String, String> credentials = section.textsByName("auth_data");
    if (!credentials.getOrDefault(SASL, ":").contains(":")) {
      section.wrong("auth_data", "expected user:password for sasl");
    }
    return credentials;
  }

  @Override
  public DcsKind kind() {
    return KIND;
  }

  @Override
  public String toString() {
    return "ZooKeeperSection" + hosts + chroot;
  }
}
