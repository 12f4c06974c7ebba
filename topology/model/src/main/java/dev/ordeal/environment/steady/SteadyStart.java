package dev.ordeal.environment.steady;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.ProxyView;
import dev.ordeal.environment.running.Probes.ServerView;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Waits until an environment is exactly as its plan says and creates its tables, the same in
 * containers and in simulation. A user's own configuration needs an {@link ObservedStart}.
 */
public record SteadyStart(EnvironmentPlan plan, World world, Probes probes, Tables tables) {
  static final String SUBJECT = "the cluster to become healthy";

  private static final Duration PROBE_LIMIT = Duration.ofMillis(600);
  private static final Duration CREATE_LIMIT = Duration.ofSeconds(5);

  /** Creates the tables of the workload and of the sensors. */
  @FunctionalInterface
  public interface Tables {
    /**
     * Creates missing tables through the proxy and empties all of them.
     *
     * @return the WAL position at which this is done
     * @throws EnvironmentFailed when that fails or exceeds {@code limit}
     */
    Lsn create(Duration limit);
  }

  /**
   * @throws EnvironmentFailed when the environment is not steady by {@code deadline}
   */
  public void await(Moment deadline) {
    await(new Wait(world, deadline));
  }

  /**
   * @throws EnvironmentFailed when {@code wait} ends before the environment is steady
   */
  public void await(Wait wait) {
    // A member may have exited although the cluster looks healthy at the first poll.
    wait.check().run();
    List<Lsn> created = new ArrayList<>();
    wait.until(
        SUBJECT,
        () -> {
          List<String> missing = missing();
          if (missing.isEmpty() && created.isEmpty()) {
            createTables(missing).ifPresent(created::add);
          }
          created.forEach(since -> missing.addAll(withoutTables(servers(), since)));
          return missing;
        });
  }

  private List<String> missing() {
    var cluster = probes.cluster(PROBE_LIMIT.multipliedBy(3));
    if (cluster.leader().isEmpty()) {
      return new ArrayList<>(List.of(SteadyState.noLeader(cluster)));
    }
    Map<NodeName, ProxyView> proxies = new LinkedHashMap<>();
    plan.proxyNames().forEach(proxy -> proxies.put(proxy, probes.proxy(proxy, PROBE_LIMIT)));
    return new ArrayList<>(SteadyState.missing(plan, cluster, servers(), proxies));
  }

  private Map<NodeName, ServerView> servers() {
    Map<NodeName, ServerView> views = new LinkedHashMap<>();
    for (NodeName node : plan.nodes()) {
      views.put(node, probes.server(node, PROBE_LIMIT));
    }
    return views;
  }

  private Optional<Lsn> createTables(List<String> missing) {
    try {
      return Optional.of(tables.create(CREATE_LIMIT));
    } catch (EnvironmentFailed e) {
      missing.add("could not create the workload's tables through the proxy: " + e.getMessage());
      return Optional.empty();
    }
  }

  static List<String> withoutTables(Map<NodeName, ServerView> servers, Lsn since) {
    List<String> without = new ArrayList<>();
    servers.forEach((node, view) -> {
      if (view.lsn().filter(lsn -> lsn.compareTo(since) >= 0).isEmpty()) {
        without.add(node + " has not replayed the creation of the workload's tables yet");
      }
    });
    return without;
  }
}
