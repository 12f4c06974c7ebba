package dev.ordeal.containers.probes;

import dev.ordeal.environment.Probes;
import dev.ordeal.environment.Probes.LeaderKey;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the leader without the store: the node whose agent reports to be the primary or, if no node
 * has a REST API, the primary on the highest timeline.
 */
record ReportedLeader(World world, EnvironmentPlan plan, Probes probes) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration POLL_LIMIT = Duration.ofMillis(300);

  Optional<NodeName> find(Duration limit) {
    List<NodeName> nodes = plan.nodes();
    if (nodes.stream().anyMatch(node -> ServicePorts.isServed(plan, node, ServicePorts.REST))) {
      var agents = ContainerProbes.inParallel(nodes, node -> probes.agent(node, limit));
      return nodes.stream()
          .filter(node ->
              agents.apply(node).primaryStatus().equals(Optional.of(HttpURLConnection.HTTP_OK)))
          .findFirst();
    }
    var servers = ContainerProbes.inParallel(nodes, node -> probes.server(node, limit));
    return nodes.stream()
        .filter(node -> servers.apply(node).role().equals(Optional.of(Role.PRIMARY)))
        .max(Comparator.comparing(node -> servers.apply(node).timeline().orElse(0)));
  }

  /**
   * Polls for the leader and reports it as if the leader key had changed.
   *
   * @return ends the polling
   */
  Runnable watch(Mailbox<LeaderKey> changes) {
    TaskGroup group = world.group("leader by role");
    group.spawn(
        "poll",
        () -> {
          var leader = new PolledLeader();
          while (true) {
            // One late answer does not mean that there is no leader.
            leader.seen(find(POLL_LIMIT).or(() -> find(POLL_LIMIT))).forEach(changes::put);
            world.sleep(POLL_INTERVAL);
          }
        });
    return group::kill;
  }
}
