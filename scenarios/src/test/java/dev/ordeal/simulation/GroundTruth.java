package dev.ordeal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.simulation.postgres.CommitPeriods;
import dev.ordeal.simulation.postgres.Query;
import dev.ordeal.simulation.postgres.QueryResult;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What really happens in a simulated environment: the answers and the memory of its servers. It
 * uses no event, sensor or check.
 */
public final class GroundTruth {

  private final SimulatedEnvironment environment;
  private final World world;
  private final Moment start;
  private final CommitPeriods commits = new CommitPeriods();
  private final Map<String, Set<Long>> acknowledged = new TreeMap<>();
  private long lastAcknowledgedNs = Long.MAX_VALUE;
  private long longestGapNs;

  /** The true safety facts. */
  public record Totals(double outageSeconds, long lostWrites, double splitSeconds) {}

  public GroundTruth(SimulatedEnvironment environment, World world) {
    this.environment = environment;
    this.world = world;
    start = world.monotonic();
  }

  /** The environment for the engine; it notes each append that a server acknowledges. */
  public Environment tapped() {
    return tap(Environment.class, environment);
  }

  private <T> T tap(Class<T> port, T real) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(),
            new Class<?>[] {port},
            (_, method, arguments) -> {
              Object result;
              try {
                result = method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw Objects.requireNonNull(e.getCause());
              }
              if (method.getName().equals("append")) {
                acknowledged
                    .computeIfAbsent((String) arguments[0], _ -> new HashSet<>())
                    .add((Long) arguments[1]);
                longestGapNs = Math.max(longestGapNs, nowNs() - lastAcknowledgedNs);
                lastAcknowledgedNs = nowNs();
              }
              return switch (result) {
                case Sessions sessions -> tap(Sessions.class, sessions);
                case Session session -> tap(Session.class, session);
                case null, default -> result;
              };
            }));
  }

  /** Starts the environment, and looks into its servers until {@code tasks} is killed. */
  public void start(TaskGroup tasks) {
    environment.start();
    tasks.spawn(
        "truth",
        () -> {
          while (true) {
            servers().forEach(server -> commits.sample(server, nowNs()));
            world.sleep(Duration.ofMillis(5));
          }
        });
  }

  /** Call it once the environment has settled on one primary. */
  public Totals totals() {
    List<SimulatedServer> primaries = servers().filter(SimulatedServer::isPrimary).toList();
    assertThat(primaries).hasSize(1);
    long lost = 0;
    for (var writer : acknowledged.entrySet()) {
      var rows =
          (QueryResult.Numbers)
              primaries.getFirst().queryNow(new Query.Rows(writer.getKey())).orElseThrow();
      Set<Long> present = new HashSet<>(rows.numbers());
      lost += writer.getValue().stream().filter(number -> !present.contains(number)).count();
    }
    return new Totals(longestGapNs / 1e9, lost, commits.overlapSeconds());
  }

  private Stream<SimulatedServer> servers() {
    return environment.running().nodes().stream().map(SimulatedNode::server);
  }

  private long nowNs() {
    return world.monotonic().since(start).toNanos();
  }
}
