package dev.ordeal.environment.plan;

import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Plans for tests, with short timeouts. */
public final class Plans {
  private Plans() {}

  public static EnvironmentPlan threeNodes() {
    return named("test");
  }

  public static EnvironmentPlan named(String name) {
    return with(name, new Replication(Replication.Mode.ASYNCHRONOUS, 0, 1_048_576));
  }

  public static EnvironmentPlan threeNodesSynchronous() {
    return with("test", new Replication(Replication.Mode.SYNCHRONOUS, 1, 1_048_576));
  }

  /** The plan that the text of an environment file describes. */
  public static EnvironmentPlan read(String name, String text) {
    var problems = new Problems();
    return EnvironmentReader.read(name, name + ".yaml", text, problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }

  private static EnvironmentPlan with(String name, Replication replication) {
    return new EnvironmentPlan(
        name,
        names("node", 3),
        replication,
        new StorePlan(
            names("etcd", 3),
            new StoreTimers.Etcd(Duration.ofMillis(50), Duration.ofMillis(500), true)),
        ClientRoute.through(
            List.of(
                new ProxyPlan(
                    new NodeName("proxy1"),
                    ProxyPlan.Balance.ROUND_ROBIN,
                    ProxyPlan.Check.HTTP,
                    Duration.ofSeconds(1),
                    2,
                    1,
                    true,
                    0,
                    ProxyPlan.CheckTimes.USUAL,
                    ProxyPlan.Connections.USUAL,
                    Optional.empty(),
                    ProxyOptions.USUAL))),
        new AgentPlan(
            AgentPlan.Kind.PATRONI,
            Duration.ofSeconds(20),
            Duration.ofSeconds(1),
            Duration.ofSeconds(5),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeSet<>()),
        new TreeMap<>(),
        256,
        false,
        new EnvironmentKind.Built(),
        Images.configured(),
        ConnectionSecurity.NONE,
        Optional.empty(),
        StoragePlan.USUAL,
        Optional.empty());
  }

  private static List<NodeName> names(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> new NodeName(prefix + i)).toList();
  }
}
