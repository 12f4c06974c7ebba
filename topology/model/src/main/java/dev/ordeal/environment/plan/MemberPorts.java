package dev.ordeal.environment.plan;

import static dev.ordeal.environment.plan.ComposeForm.*;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import dev.ordeal.yaml.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads where the members of a Compose copy listen: from {@code member-ports}, else from {@code
 * ports}, else the usual ports.
 *
 * @param compose the section of that name
 * @param gateways those of the store
 */
record MemberPorts(
    Values compose, EnvironmentPlan plan, List<NodeName> gateways, Problems problems) {
  /** The real ports by purpose, of each member. */
  SortedMap<NodeName, SortedMap<Integer, Integer>> read() {
    SortedMap<NodeName, SortedMap<Integer, Integer>> members = new TreeMap<>();
    Stream.concat(plan.members().stream(), gateways.stream())
        .forEach(member -> members.put(member, of(member)));
    checkMembersExist(members.keySet().stream().map(NodeName::value).toList());
    checkKindOfStore();
    checkEntries(plan.route().writes(plan.nodes()), WRITES_PORT, members);
    if (plan.route() instanceof ClientRoute.Hops) {
      checkEntries(plan.route().reads(plan.nodes()), READS_PORT, members);
      checkHops(members);
    }
    return members;
  }

  private SortedMap<Integer, Integer> of(NodeName name) {
    var member = new Member(compose.get(PORTS), own(name));
    StoreKind kind = plan.store().kind();
    if (plan.store().members().contains(name)) {
      StorePortKeys.of(kind).keySet().forEach(usual -> member.add(storeKey(usual), usual));
    } else if (gateways.contains(name)) {
      member.add(storeKey(kind.clientPort()), kind.clientPort());
    } else {
      if (plan.nodes().contains(name)) {
        member.add(POSTGRESQL_PORT, ServicePorts.POSTGRESQL);
        member.add(REST_PORT, ServicePorts.REST, plan.agent().kind() != AgentPlan.Kind.OTHER);
      }
      addProxyPorts(name, member);
    }
    if (!plan.store().members().contains(name)) {
      kind.clientAgent()
          .map(StoreKind.ClientAgent::gossipPort)
          .filter(usual -> member.names(storeKey(usual)))
          .ifPresent(usual -> member.add(storeKey(usual), usual));
    }
    member.own.ifPresent(own -> {
      checkKeys(name, own, member.keys);
      own.get(OTHER_PORTS, List.of()).stream()
          .filter(port -> !member.ports.containsValue(port))
          .forEach(port -> member.ports.put(PortPurposes.other(port), port));
    });
    return member.ports;
  }

  /**
   * A node has them where clients enter, and where its own ports name them. With {@code route}, the
   * usual ports are assumed only where clients enter.
   */
  private void addProxyPorts(NodeName name, Member member) {
    boolean isProxy = plan.proxyNames().contains(name);
    boolean takesWrites = isEntry(name, ServicePorts.PROXY_PRIMARY);
    boolean takesReads = isEntry(name, ServicePorts.PROXY_REPLICAS);
    if (isProxy || takesWrites || member.names(WRITES_PORT)) {
      boolean isPooler = plan.route() instanceof ClientRoute.Direct;
      member.add(WRITES_PORT, ServicePorts.PROXY_PRIMARY, takesWrites && !isPooler);
    }
    if (isProxy || takesReads || member.names(READS_PORT)) {
      member.add(READS_PORT, ServicePorts.PROXY_REPLICAS, takesReads);
    }
    if (isProxy || takesWrites || takesReads || member.names(STATISTICS_PORT)) {
      member.add(STATISTICS_PORT, ServicePorts.PROXY_STATISTICS, false);
    }
  }

  private boolean isEntry(NodeName member, int purpose) {
    var link = new Link(Link.CLIENTS, member.value(), purpose);
    return plan.route().writes(plan.nodes()).contains(link)
        || plan.route().reads(plan.nodes()).contains(link);
  }

  private Optional<Values> own(NodeName member) {
    return compose.get(MEMBER_PORTS).map(all -> all.get(member.value()));
  }

  private void checkKeys(NodeName member, Values own, List<String> valid) {
    for (LocatedNode.Entry entry : own.mapping().entries()) {
      String key = entry.key().text();
      if (!valid.contains(key) && !key.equals(OTHER_PORTS.name())) {
        problems.add(
            entry.key().position(),
            "the member `" + member + "` cannot have a port `" + key + "`",
            "use " + String.join(", ", valid) + " or other");
      }
    }
  }

  private static Field<Integer> storeKey(int usualPort) {
    return Objects.requireNonNull(STORE_PORTS.get(usualPort));
  }

  /** The port of another kind would be ignored, and the store's traffic would pass no link. */
  private void checkKindOfStore() {
    StoreKind kind = plan.store().kind();
    compose
        .get(PORTS)
        .ifPresent(ports ->
            STORE_PORTS.forEach((usual, key) -> {
              if (ports.has(key) && !StorePortKeys.of(kind).containsKey(usual)) {
                problems.add(
                    ports.keyOf(key),
                    "the store is %s, which has no port `%s`".formatted(kind.title(), key.name()),
                    "set `store.kind`, or use "
                        + String.join(", ", StorePortKeys.of(kind).values()));
              }
            }));
  }

  private void checkMembersExist(List<String> members) {
    if (compose.mapping().at(MEMBER_PORTS.name()).orElse(null)
        instanceof LocatedNode.Mapping mapping) {
      for (LocatedNode.Entry entry : mapping.entries()) {
        String name = entry.key().text();
        if (!members.contains(name)) {
          problems.add(
              entry.key().position(),
              "there is no member `" + name + "`",
              Suggestion.hint(name, members));
        }
      }
    }
  }

  private void checkEntries(
      List<Link> entries, Field<?> key, SortedMap<NodeName, SortedMap<Integer, Integer>> members) {
    for (Link entry : entries) {
      var name = new NodeName(entry.destination());
      SortedMap<Integer, Integer> ports = members.get(name);
      if (ports != null
          && !plan.store().members().contains(name)
          && !ports.containsKey(entry.port())) {
        Position place =
            own(name)
                .filter(own -> own.has(key))
                .or(() -> compose.get(PORTS))
                .map(values -> values.positionOf(key))
                .orElse(compose.positionOf(MEMBER_PORTS));
        problems.add(
            place,
            "clients connect to `%s` for %s, but it has no such port".formatted(name, key.name()),
            "give it a port `" + key.name() + "`, or change the route");
      }
    }
  }

  /** Traffic to a proxy without ports would bypass every fault. */
  private void checkHops(SortedMap<NodeName, SortedMap<Integer, Integer>> members) {
    members.forEach((name, ports) -> {
      if (ports.isEmpty() && !compose.get(DRAFT, false)) {
        problems.add(
            compose.positionOf(MEMBER_PORTS),
            "no port of `" + name + "` is given",
            "add its ports to `member-ports`, such as " + name + ": { writes: 5000 }");
      }
    });
  }

  /** The ports of one member, and the keys that apply to it. */
  private static final class Member {
    private final Optional<Values> common;
    private final Optional<Values> own;
    private final SortedMap<Integer, Integer> ports = new TreeMap<>();
    private final List<String> keys = new ArrayList<>();

    Member(Optional<Values> common, Optional<Values> own) {
      this.common = common;
      this.own = own;
    }

    boolean names(Field<?> key) {
      return own.filter(values -> values.has(key)).isPresent();
    }

    void add(Field<Integer> key, int purpose) {
      ports.put(purpose, given(key).orElse(purpose));
    }

    /**
     * @param isUsual whether the member serves the purpose unless the file says {@code none}
     */
    void add(Field<Optional<Integer>> key, int purpose, boolean isUsual) {
      given(key)
          .orElse(isUsual ? Optional.of(purpose) : Optional.empty())
          .ifPresent(port -> ports.put(purpose, port));
    }

    private <T> Optional<T> given(Field<T> key) {
      keys.add(key.name());
      return own.flatMap(values -> values.get(key))
          .or(() -> common.flatMap(values -> values.get(key)));
    }
  }
}
