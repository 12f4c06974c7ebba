package dev.ordeal.adopt;

import static dev.ordeal.adopt.EnvironmentText.quoted;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.compose.ComposePlaces;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** Writes the environment file for a recognised project. */
final class EnvironmentDraft {
  private static final int PGPOOL_PORT = 5432;

  private final ComposeProject project;
  private final ComposeProject.Model model;
  private final List<ComposeService> services;
  private final Members members;
  private final Path folder;
  private final ComposeService node;
  private final ComposeService proxy;
  private final boolean patroni;
  private final PatroniSettings settings;
  private final SequencedMap<String, String> found = new LinkedHashMap<>();
  private final List<String> unknown = new ArrayList<>();

  /**
   * @param members with a node and a proxy at least
   */
  EnvironmentDraft(
      ComposeProject project,
      ComposeProject.Model model,
      List<ComposeService> services,
      Members members,
      Path folder) {
    this.project = project;
    this.model = model;
    this.services = services;
    this.members = members;
    this.folder = folder;
    node = members.nodes().getFirst();
    proxy = members.proxies().getFirst();
    patroni = ServiceKind.of(node) == ServiceKind.PATRONI_NODE;
    settings = PatroniSettings.of(node);
  }

  Adoption adoption(ComposePlaces places) {
    var text = new StringBuilder();
    HaproxySettings ports = proxyPorts();
    String agent = agent();
    String store = store();
    String proxyText = proxy(ports);
    compose(text, ports);
    text.append("nodes: [").append(joined(members.nodes())).append("]\n");
    text.append(store).append(proxyText).append(replication()).append(agent);
    reportOtherServices();
    List<String> warnings = new ArrayList<>(WritableConfiguration.warnings(members, places));
    model.warnings().forEach(warning -> warnings.add("Compose warning: " + warning));
    return new Adoption(text.toString(), found, unknown, warnings);
  }

  private String joined(List<ComposeService> some) {
    return String.join(", ", members.namesOf(some));
  }

  private void compose(StringBuilder text, HaproxySettings ports) {
    text.append("compose:\n");
    key(text, 1, "file", quoted(EnvironmentText.path(folder, project.file())));
    if (!project.profiles().isEmpty()) {
      key(
          text,
          1,
          "profiles",
          project.profiles().stream()
              .map(EnvironmentText::quoted)
              .collect(Collectors.joining(", ", "[", "]")));
    }
    project
        .variables()
        .ifPresent(file -> key(text, 1, "variables", quoted(EnvironmentText.path(folder, file))));
    services(text);
    ports(text, ports);
    if (patroni) {
      settings.keys().ifPresent(keys -> key(text, 1, "keys", quoted(keys)));
      if (settings.keys().isEmpty()) {
        unknown.add("Patroni's scope; the leader is read from the REST API instead of the store");
      }
    }
    logins(text);
  }

  private static void key(StringBuilder text, int level, String key, String value) {
    text.append("  ".repeat(level)).append(key).append(": ").append(value).append('\n');
  }

  /** Only members that have another name than their service. */
  private void services(StringBuilder text) {
    String others =
        members.judged().stream()
            .filter(service -> !members.nameOf(service).equals(service.name()))
            .map(service -> members.nameOf(service) + ": " + quoted(service.name()))
            .collect(Collectors.joining(", "));
    if (!others.isEmpty()) {
      key(text, 1, "services", "{ " + others + " }");
    }
  }

  private void ports(StringBuilder text, HaproxySettings proxyPorts) {
    SequencedMap<String, String> ports = new LinkedHashMap<>();
    Optional<Integer> postgresql =
        patroni
            ? settings.postgresqlPort()
            : node.variable("PGPORT", "POSTGRESQL_PORT_NUMBER")
                .filter(port -> port.matches("\\d{1,5}"))
                .map(Integer::parseInt);
    unlessUsual(ports, "postgresql", postgresql, ServicePorts.POSTGRESQL);
    if (patroni) {
      unlessUsual(ports, "rest-api", settings.restPort(), ServicePorts.REST);
    }
    unlessUsual(ports, "writes", proxyPorts.writes(), ServicePorts.PROXY_PRIMARY);
    if (proxyPorts.reads().isEmpty()) {
      ports.put("reads", "none");
    }
    unlessUsual(ports, "reads", proxyPorts.reads(), ServicePorts.PROXY_REPLICAS);
    proxyPorts.statistics().ifPresent(port -> ports.put("statistics", Integer.toString(port)));
    if (!ports.isEmpty()) {
      key(
          text,
          1,
          "ports",
          ports.entrySet().stream()
              .map(port -> port.getKey() + ": " + port.getValue())
              .collect(Collectors.joining(", ", "{ ", " }")));
    }
  }

  private static void unlessUsual(
      Map<String, String> ports, String name, Optional<Integer> port, int usual) {
    port.filter(number -> number != usual)
        .ifPresent(number -> ports.put(name, Integer.toString(number)));
  }

  private void logins(StringBuilder text) {
    text.append("  logins:\n");
    Optional<Login> superuser = Login.superuser(node, settings.settings(), folder);
    if (superuser.isEmpty()) {
      unknown.add(
          "the superuser's password; set it in `compose.logins.superuser` (now: postgres with an"
              + " empty password)");
    }
    Login known = superuser.orElse(new Login("postgres", "''"));
    login(text, "superuser", known);
    found.put("login", known.user() + ", password: " + known.password());
    if (patroni) {
      Login.restApi(node, settings.settings(), folder)
          .ifPresent(login -> login(text, "rest-api", login));
    }
  }

  private void login(StringBuilder text, String whose, Login login) {
    key(
        text,
        2,
        whose,
        "{ user: %s, password: %s }".formatted(quoted(login.user()), flow(login.password())));
  }

  /** Braces would begin a mapping within one. */
  private static String flow(String password) {
    return password.startsWith("${") ? "'" + password + "'" : password;
  }

  private HaproxySettings proxyPorts() {
    if (ServiceKind.of(proxy) == ServiceKind.PGPOOL) {
      int port =
          proxy
              .variable("PGPOOL_PORT_NUMBER", "PGPOOL_PORT")
              .filter(text -> text.matches("\\d{1,5}"))
              .map(Integer::parseInt)
              .or(() -> proxy.ports().stream().findFirst())
              .orElse(PGPOOL_PORT);
      return new HaproxySettings(
          Optional.of(port), Optional.empty(), Optional.empty(), Optional.empty());
    }
    Optional<HaproxySettings> written =
        proxy.configuration(ServiceKind.HAPROXY_FILE).stream()
            .flatMap(file -> TextFile.read(file, new Problems()).stream())
            .map(HaproxySettings::of)
            .filter(ports -> ports.writes().isPresent())
            .findFirst();
    return written.orElseGet(this::usualPorts);
  }

  /** Those of the configuration that Patroni's template for confd makes. */
  private HaproxySettings usualPorts() {
    unknown.add(
        "the HAProxy configuration, which is generated in the container; assuming ports %d, %d and %d, as in Patroni's template"
            .formatted(
                ServicePorts.PROXY_PRIMARY,
                ServicePorts.PROXY_REPLICAS,
                ServicePorts.PROXY_STATISTICS));
    return new HaproxySettings(
        Optional.of(ServicePorts.PROXY_PRIMARY),
        Optional.of(ServicePorts.PROXY_REPLICAS),
        Optional.of(ServicePorts.PROXY_STATISTICS),
        Optional.empty());
  }

  private String proxy(HaproxySettings ports) {
    found.put(
        "proxy",
        "%s: writes %d%s%s"
            .formatted(
                members.nameOf(proxy),
                ports.writes().orElse(ServicePorts.PROXY_PRIMARY),
                ports.reads().map(port -> ", reads " + port).orElse(", no read port"),
                ports.statistics().map(port -> ", statistics " + port).orElse("")));
    String balance =
        switch (ports.balance().orElse("")) {
          case "leastconn" -> ", balance: least-connections";
          case "source" -> ", balance: source";
          default -> "";
        };
    return "proxy: { name: " + members.nameOf(proxy) + balance + " }\n";
  }

  private String store() {
    if (!members.store().isEmpty()) {
      found.put("store", joined(members.store()));
      return "store: { members: [" + joined(members.store()) + "] }\n";
    }
    if (patroni) {
      unknown.add("the store, because it is not etcd; faults cannot target its members");
    }
    return "store: { members: 0 }\n";
  }

  private String replication() {
    String mode = patroni ? settings.replicationMode() : "asynchronous";
    if (mode.equals("asynchronous")) {
      return "";
    }
    String standbys =
        settings
            .dynamic("synchronous_node_count")
            .filter(count -> count.matches("[2-9]|\\d\\d"))
            .map(count -> ", standbys: " + count)
            .orElse("");
    return "replication: { mode: " + mode + standbys + " }\n";
  }

  private String agent() {
    String nodes = joined(members.nodes());
    if (!patroni) {
      found.put("nodes", nodes + ", under an agent other than Patroni (observed through SQL only)");
      return "agent: { kind: other }\n";
    }
    if (settings.isHidden()) {
      unknown.add(
          "the Patroni configuration, which is inside the image; assuming Patroni's defaults");
    }
    int ttl = settings.seconds("ttl", 30);
    int loop = settings.seconds("loop_wait", 10);
    int retry = settings.seconds("retry_timeout", 10);
    found.put("nodes", "%s, under Patroni (ttl %d s)".formatted(nodes, ttl));
    return "agent: { kind: patroni, ttl: %ds, loop-wait: %ds, retry-timeout: %ds }\n"
        .formatted(ttl, loop, retry);
  }

  private void reportOtherServices() {
    List<ComposeService> judged = members.judged();
    String others =
        services.stream()
            .filter(service -> !judged.contains(service))
            .map(ComposeService::name)
            .collect(Collectors.joining(", "));
    if (!others.isEmpty()) {
      found.put("others", others + " (not targeted by faults)");
    }
  }
}
