package dev.ordeal.simulation;

import dev.ordeal.environment.WalChain;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.postgres.SimulatedArchive;
import dev.ordeal.simulation.postgres.SimulatedDataDirectory;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Checks that a restore from the simulated archive reaches the end of the primary's WAL. */
record SimulatedArchiveAudit(SimulatedCluster cluster, Recorder recorder) {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

  void run(Optional<NodeName> leader) {
    NodeName node = leader.orElse(cluster.plan().nodes().getFirst());
    SimulatedServer server = cluster.node(node).server();
    if (leader.isEmpty() || !server.switchWal()) {
      report(node, Optional.empty(), "the leader is unknown, or is not a primary");
      return;
    }
    SimulatedDataDirectory data = server.data();
    SimulatedArchive archive = cluster.archive();
    WalChain chain = data.chain();
    Moment end = cluster.world().monotonic().plus(LIMIT);
    while (!chain.missingIn(archive.names()).isEmpty()
        && cluster.world().monotonic().isBefore(end)) {
      cluster.world().sleep(POLL_INTERVAL);
    }
    List<String> missing = chain.missingIn(archive.names());
    Optional<String> damage =
        missing.isEmpty()
            ? damage(chain, data)
            : Optional.of("The archive lacks " + String.join(", ", missing));
    report(node, Optional.of(damage.isEmpty()), damage.orElse(""));
  }

  private Optional<String> damage(WalChain chain, SimulatedDataDirectory data) {
    SimulatedArchive archive = cluster.archive();
    List<String> segments = chain.segments(archive.names());
    return chain
        .detour(archive.names(), archive.get(WalChain.historyName(chain.timeline())).orElse(""))
        .or(() ->
            segments.stream()
                .filter(name ->
                    !archive.get(name).equals(Optional.of(data.digest(WalChain.number(name)))))
                .findFirst()
                .map(name -> "The archived segment " + name + " differs from the primary's"));
  }

  private void report(NodeName node, Optional<Boolean> intact, String words) {
    recorder.record(
        new Event.IntegrityChecked(
            recorder.nowNs(), Event.IntegrityChecked.Subject.ARCHIVE, node.value(), intact, words));
  }
}
