package dev.ordeal.live.kubernetes;

import dev.ordeal.analysis.Run;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.KubernetesChange.Aspect;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What the Job concludes from the changes in Kubernetes, apart from recording them. */
final class PodEffects {
  /** For kube-proxy to follow a change of the endpoints. */
  private static final long GRACE_NS = Duration.ofSeconds(2).toNanos();

  private final Set<String> unready = ConcurrentHashMap.newKeySet();
  private Optional<Long> withoutEndpointNs = Optional.empty();
  private long writtenNs;

  /** Takes note of any event, and returns what must be stated before it. */
  synchronized Optional<NotedFact> after(Event event) {
    switch (event) {
      case Event.ClientOperation write
          when Run.isPrimaryWrite(write) && write.outcome() == ClientOutcome.OK ->
          writtenNs = write.atNs();
      case Event.KubernetesChange change when change.aspect() == Aspect.POD -> {
        if (change.nodes().isEmpty()) {
          unready.add(change.object());
        } else {
          unready.remove(change.object());
        }
      }
      case Event.KubernetesChange change when change.aspect() == Aspect.ENDPOINTS -> {
        return routed(change.atNs(), !change.nodes().isEmpty());
      }
      case Event.RunEnded end -> {
        return routed(end.atNs(), true);
      }
      default -> {}
    }
    return Optional.empty();
  }

  /**
   * @param isOver whether any time without an endpoint ends now
   */
  private Optional<NotedFact> routed(long atNs, boolean isOver) {
    Optional<Long> sinceNs = withoutEndpointNs;
    withoutEndpointNs = isOver ? Optional.empty() : sinceNs.or(() -> Optional.of(atNs));
    return sinceNs
        .filter(since -> isOver && writtenNs - since > GRACE_NS)
        .map(since ->
            new NotedFact.NotTested(
                "new sessions in the %s without an endpoint of the Service, in which open sessions could still write"
                    .formatted(DurationText.of(atNs - since))));
  }

  /**
   * Ends the sensors' sessions on standbys whose pods are not ready, since a smart shutdown would
   * wait for them. A primary stays watched: its open sessions can still commit.
   */
  void releaseStandbys(Probes probes, List<NodeName> nodes) {
    for (NodeName node : nodes) {
      if (unready.contains(node.value())
          && probes.server(node, Duration.ofSeconds(1)).role().equals(Optional.of(Role.REPLICA))) {
        probes.disconnect(node);
      }
    }
  }
}
