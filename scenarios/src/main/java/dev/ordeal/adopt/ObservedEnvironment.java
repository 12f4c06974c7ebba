package dev.ordeal.adopt;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.environment.observed.ObservedProject.Member;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePortKeys;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Quantity;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes what was observed in a running copy as an environment file. The text has nothing that
 * differs between two starts of a project, such as the first primary or a measured time.
 */
public final class ObservedEnvironment {
  private static final String NONE = "none";
  private static final long MEGABYTE = 1 << 20;

  private final ObservedProject observed;
  private final EnvironmentText text;
  private final Map<String, Object> commonPorts = new LinkedHashMap<>();
  private final Map<String, Map<String, Object>> memberPorts = new LinkedHashMap<>();

  private ObservedEnvironment(ObservedProject observed, ComposeProject project, Path folder) {
    this.observed = observed;
    text = new EnvironmentText(project, folder, services(members()));
  }

  /**
   * @param folder that of the environment file
   * @param draft the file that is replaced; the user's settings in it are kept
   */
  public static Adoption of(
      ObservedProject observed, ComposeProject project, Path folder, Optional<LocatedNode> draft) {
    var environment = new ObservedEnvironment(observed, project, folder);
    return new Adoption(
        environment.text(draft), new ObservedSummary(observed, environment.text::name).lines());
  }

  private List<Member> members() {
    return Stream.of(
            observed.nodes(),
            observed.store().members(),
            observed.store().gateways(),
            observed.route().through())
        .flatMap(List::stream)
        .toList();
  }

  private static List<String> services(List<Member> members) {
    return members.stream().map(Member::service).toList();
  }

  private String text(Optional<LocatedNode> draft) {
    text.compose("store-gateways", text.names(services(observed.store().gateways())));
    ports();
    observed.agent().keyPrefix().ifPresent(keys -> text.compose("keys", keys));
    if (!observed.clients().database().equals("postgres")) {
      text.compose("database", observed.clients().database());
    }
    text.compose("not-tested", observed.untested());
    text.put("nodes", text.names(services(observed.nodes())));
    store();
    route();
    observed
        .virtualAddress()
        .ifPresent(address -> text.put("virtual-address", Map.of("address", address)));
    replication();
    agent();
    draft.ifPresent(text::keepSettingsOf);
    return text.text(
        "Observed in a running copy. After a change of the project, run `ordeal adopt --start"
            + " --force`.");
  }

  private void store() {
    List<String> members = text.names(services(observed.store().members()));
    Map<String, Object> keys = storeKind(observed.store().kind());
    keys.put("members", members.isEmpty() ? 0 : members);
    text.put("store", keys);
  }

  /** The keys below {@code store} for {@code kind}; more may be added. */
  static Map<String, Object> storeKind(StoreKind kind) {
    return new LinkedHashMap<>(
        kind == StoreKind.DEFAULT ? Map.of() : Map.of("kind", kind.product()));
  }

  private void ports() {
    port("postgresql", ServicePorts.POSTGRESQL, observed.nodes());
    port("rest-api", ServicePorts.REST, observed.nodes());
    StorePortKeys.of(observed.store().kind()).forEach((purpose, key) -> storePort(key, purpose));
    proxyPort("writes", ServicePorts.PROXY_PRIMARY);
    proxyPort("reads", ServicePorts.PROXY_REPLICAS);
    proxyPort("statistics", ServicePorts.PROXY_STATISTICS);
    members().stream()
        .filter(member -> !member.other().isEmpty())
        .forEach(member -> portsOf(member).put("other", member.other()));
    text.compose("ports", commonPorts);
    text.compose("member-ports", memberPorts);
  }

  private static List<Member> serving(List<Member> members, int purpose) {
    return members.stream().filter(member -> member.ports().containsKey(purpose)).toList();
  }

  /** Other members have these ports only where their own entry says so. */
  private void storePort(String key, int purpose) {
    List<Member> servers = observed.store().members();
    port(key, purpose, serving(servers, purpose));
    serving(members(), purpose).stream()
        .filter(member -> !servers.contains(member))
        .forEach(member -> portsOf(member).put(key, port(member, purpose)));
  }

  private void proxyPort(String key, int purpose) {
    if (isOneProxy()) {
      port(key, purpose, observed.route().through());
    }
    serving(isOneProxy() ? observed.nodes() : members(), purpose)
        .forEach(member -> portsOf(member).put(key, port(member, purpose)));
  }

  private void port(String key, int purpose, List<Member> members) {
    List<Object> ports = members.stream().map(member -> port(member, purpose)).distinct().toList();
    if (ports.size() == 1) {
      commonPorts.put(key, ports.getFirst());
    } else {
      members.forEach(member -> portsOf(member).put(key, port(member, purpose)));
    }
  }

  private static Object port(Member member, int purpose) {
    Integer port = member.ports().get(purpose);
    return port == null ? NONE : port;
  }

  private Map<String, Object> portsOf(Member member) {
    return memberPorts.computeIfAbsent(text.name(member.service()), _ -> new LinkedHashMap<>());
  }

  /** Whether all clients enter at the only proxy, wherever it has a port for them. */
  private boolean isOneProxy() {
    ObservedProject.Route route = observed.route();
    return route.through().size() == 1
        && route.writes().services().equals(services(route.through()))
        && route
            .reads()
            .services()
            .equals(services(serving(route.through(), ServicePorts.PROXY_REPLICAS)))
        // `proxy` without `balance` means round-robin.
        && (route.balance().isPresent() || route.reads().services().isEmpty())
        && databases().isEmpty()
        && !route.readsIncludePrimary();
  }

  private void route() {
    ObservedProject.Route route = observed.route();
    if (route.isDirect()) {
      text.put("route", "direct");
      return;
    }
    Map<String, Object> proxy = new LinkedHashMap<>();
    if (isOneProxy()) {
      proxy.put("name", text.name(route.writes().services().getFirst()));
    } else {
      Map<String, Object> hops = new LinkedHashMap<>();
      EnvironmentText.put(hops, "through", text.names(services(route.through())));
      EnvironmentText.put(hops, "writes", text.names(route.writes().services()));
      EnvironmentText.put(hops, "reads", text.names(route.reads().services()));
      EnvironmentText.put(hops, "databases", databases());
      if (route.readsIncludePrimary()) {
        hops.put("reads-include-primary", true);
      }
      text.put("route", hops);
    }
    route.balance().ifPresent(balance -> proxy.put("balance", word(balance)));
    text.put("proxy", proxy);
  }

  private Map<String, String> databases() {
    Map<String, String> names = new LinkedHashMap<>();
    observed.route().writes().database().ifPresent(name -> names.put("writes", name));
    observed.route().reads().database().ifPresent(name -> names.put("reads", name));
    return names;
  }

  private void replication() {
    Replication replication = observed.replication();
    Map<String, Object> keys = new LinkedHashMap<>();
    keys.put("mode", word(replication.mode()));
    if (replication.synchronousStandbys() > 0) {
      keys.put("standbys", replication.synchronousStandbys());
    }
    // Only Patroni has this setting.
    if (observed.agent().timing().isPresent()) {
      long lag = replication.maximumLagOnFailoverBytes();
      keys.put("maximum-lag-on-failover", lag % MEGABYTE == 0 ? lag / MEGABYTE + "MB" : lag + "B");
    }
    text.put("replication", keys);
  }

  private void agent() {
    Map<String, Object> keys = new LinkedHashMap<>();
    keys.put("kind", word(observed.agent().kind()));
    observed.agent().timing().ifPresent(timing -> keys.putAll(times(timing)));
    text.put("agent", keys);
  }

  /** The keys below {@code agent} for these times. */
  static Map<String, Object> times(ObservedProject.Timing timing) {
    Map<String, Object> keys = new LinkedHashMap<>();
    keys.put("ttl", Quantity.text(timing.timeToLive()));
    keys.put("loop-wait", Quantity.text(timing.loopWait()));
    keys.put("retry-timeout", Quantity.text(timing.retryTimeout()));
    return keys;
  }

  /** The word for {@code constant} in environment files. */
  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
