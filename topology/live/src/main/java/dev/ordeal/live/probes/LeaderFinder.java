package dev.ordeal.live.probes;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.live.probes.ReportedLeader.Reports;
import dev.ordeal.live.probes.ReportedLeader.Result;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Finds the leader through the best source that has ever named one. The store of a copy may refuse
 * the login, or answer without any key because the agents use another of its APIs.
 */
final class LeaderFinder {
  /** No figure depends on the time of a report, and each request costs an agent a query. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private static final Duration POLL_LIMIT = Duration.ofSeconds(1);

  private final World world;
  private final List<NodeName> nodes;
  private final LiveProbes probes;
  private final StoreProbes store;
  private final Optional<AgentKeys> keys;
  private final AgentNames names;
  private final ReportedLeader reported = new ReportedLeader();
  private volatile LeaderSource source;
  private volatile boolean fixed;

  LeaderFinder(
      World world,
      EnvironmentPlan plan,
      LiveProbes probes,
      StoreProbes store,
      Optional<AgentKeys> keys,
      AgentNames names) {
    this.world = world;
    this.nodes = plan.nodes();
    this.probes = probes;
    this.store = store;
    this.keys = keys;
    this.names = names;
    this.source = plan.offers(Capability.FULL_ACCESS) ? LeaderSource.STORE : LeaderSource.SERVERS;
  }

  LeaderSource source() {
    return source;
  }

  /** Tries the better sources a last time. The cluster must have a leader. */
  void fixSource(Duration limit) {
    improveSource(limit);
    fixed = true;
  }

  private void improveSource(Duration limit) {
    if (fixed || source == LeaderSource.STORE) {
      return;
    }
    if (key(limit).flatMap(StoreProbes.Entry::value).flatMap(names::node).isPresent()) {
      source = LeaderSource.STORE;
    } else if (source == LeaderSource.SERVERS) {
      // A node whose agent cannot be seen could take over unnoticed.
      Reports agents = Reports.ofAgents(probes, nodes, limit);
      if (agents.silent().isEmpty() && !agents.claims().isEmpty()) {
        source = LeaderSource.AGENTS;
      }
    }
  }

  Result find(Duration limit) {
    improveSource(limit);
    Result result = find(reported, limit);
    if (result.known() || source != LeaderSource.AGENTS) {
      return result;
    }
    // A busy agent answers later than its server.
    return reported
        .last()
        .filter(node -> result.silent().equals(List.of(node)))
        .filter(node -> probes.server(node, limit).role().equals(Optional.of(Role.PRIMARY)))
        .map(node -> Result.of(Optional.of(node)))
        .orElse(result);
  }

  private Result find(ReportedLeader history, Duration limit) {
    return switch (source) {
      case STORE ->
          key(limit)
              .map(key -> Result.of(key.value().map(names::nodeOrName)))
              .orElse(Result.unknown(List.of()));
      case AGENTS -> history.next(Reports.ofAgents(probes, nodes, limit));
      case SERVERS -> history.next(Reports.ofServers(probes, nodes, limit));
    };
  }

  private Optional<StoreProbes.Entry> key(Duration limit) {
    return keys.flatMap(all -> store.get(all.leader(), limit));
  }

  /**
   * Reports the leader and its changes; a polled leader as if the key had changed.
   *
   * @return ends the watch
   */
  Runnable watch(Mailbox<LeaderKey> changes) {
    if (source == LeaderSource.STORE) {
      AgentKeys all = keys.orElseThrow();
      var history =
          new LeaderKeyChanges(
              names::nodeOrName,
              node ->
                  Optional.of(node)
                      .filter(nodes::contains)
                      .flatMap(_ -> store.get(all.member(node), POLL_LIMIT))
                      .flatMap(StoreProbes.Entry::lease));
      return store.watch(all.leader(), state -> history.seen(state).forEach(changes::put));
    }
    TaskGroup group = world.group("reported leader");
    group.spawn(
        "poll",
        () -> {
          // Polls of other callers overlap with these, and may end out of order.
          var history = new ReportedLeader();
          var leader = new PolledLeader();
          while (true) {
            Result result = find(history, POLL_LIMIT);
            if (result.known()) {
              leader.seen(result.leader()).forEach(changes::put);
            }
            world.sleep(POLL_INTERVAL);
          }
        });
    return group::kill;
  }

  /** Forgets the leader of a cluster that is about to be replaced. */
  void reset() {
    reported.reset();
  }
}
