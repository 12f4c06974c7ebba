package dev.ordeal.environment.plan;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ComposePlan.ApiLogin;
import dev.ordeal.environment.plan.ComposePlan.DatabaseLogin;
import dev.ordeal.environment.plan.ComposePlan.Member;
import dev.ordeal.names.NodeName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Plans of copies, as an environment file would describe them. */
public final class ComposePlans {
  private ComposePlans() {}

  /** The project of the shape that Patroni ships for demonstrations. */
  public static EnvironmentPlan patroniDemo() {
    return demo(
        Path.of(System.getProperty("ordeal.home"))
            .resolve("scenarios/src/test/resources/adopt/patroni-demo/docker-compose.yml"));
  }

  /** The same members behind another file. */
  public static EnvironmentPlan demo(Path file) {
    TreeMap<String, Member> members = new TreeMap<>();
    for (String node : List.of("patroni1", "patroni2", "patroni3")) {
      members.put(node, member(node, ServicePorts.POSTGRESQL, ServicePorts.REST));
    }
    for (String store : List.of("etcd1", "etcd2", "etcd3")) {
      members.put(store, member(store, 2379, 2380));
    }
    members.put(
        "haproxy",
        member(
            "haproxy",
            ServicePorts.PROXY_PRIMARY,
            ServicePorts.PROXY_REPLICAS,
            ServicePorts.PROXY_STATISTICS));
    DatabaseLogin postgres = new DatabaseLogin("postgres", "postgres", "postgres");
    var logins =
        new ComposePlan.Logins(
            postgres, Optional.of(postgres), Optional.of(new ApiLogin("admin", "admin")));
    return new EnvironmentPlan(
        "demo",
        names("patroni1", "patroni2", "patroni3"),
        new Replication(Replication.Mode.ASYNCHRONOUS, 0, 1_048_576),
        new StorePlan(
            names("etcd1", "etcd2", "etcd3"),
            new StoreTimers.Etcd(Duration.ofMillis(100), Duration.ofSeconds(1), true)),
        ClientRoute.through(
            List.of(
                new ProxyPlan(
                    new NodeName("haproxy"),
                    ProxyPlan.Balance.ROUND_ROBIN,
                    ProxyPlan.Check.HTTP,
                    Duration.ofSeconds(3),
                    3,
                    2,
                    true,
                    0,
                    ProxyPlan.CheckTimes.USUAL,
                    ProxyPlan.Connections.USUAL,
                    Optional.empty(),
                    ProxyOptions.USUAL))),
        AgentPlan.usual(AgentPlan.Kind.PATRONI),
        new TreeMap<>(),
        1024,
        false,
        new ComposePlan(
            file, List.of(), Optional.empty(), members, Optional.of("/service/demo/"), logins),
        Images.configured(),
        ConnectionSecurity.NONE,
        Optional.empty(),
        StoragePlan.USUAL,
        Optional.empty());
  }

  private static Member member(String service, int... ports) {
    TreeMap<Integer, Integer> own = new TreeMap<>(Map.of());
    for (int port : ports) {
      own.put(port, port);
    }
    return new Member(service, own);
  }

  private static List<NodeName> names(String... names) {
    return List.of(names).stream().map(NodeName::new).toList();
  }
}
