package dev.ordeal.environment.running;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.running.Probes.ProxyView;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The topology and routing that an environment had when it first became steady. Later waits use it
 * to recognize that state again; no promise is judged by it.
 *
 * @param archiveFed the replicas that restore WAL from an archive instead of streaming it
 * @param patience how long a state that differs must last unchanged to count as steady too
 */
public record Baseline(
    int synchronousStandbys,
    SortedSet<NodeName> archiveFed,
    List<Routing> routing,
    Duration patience) {
  public Baseline {
    archiveFed = new TreeSet<>(archiveFed);
    routing = List.copyOf(routing);
  }

  /**
   * Where writes or reads go, by role, so that it stays the same after a failover.
   *
   * @param via a proxy, or {@link Link#CLIENTS} for the route as a whole
   * @param path {@link Event#PRIMARY} or {@link Event#REPLICAS}
   * @param replicas how many of them are reached
   */
  public record Routing(String via, String path, boolean primary, int replicas) {
    public static Routing to(
        Collection<NodeName> reached, NodeName leader, String via, String path) {
      int others = (int) reached.stream().filter(node -> !node.equals(leader)).distinct().count();
      return new Routing(via, path, reached.contains(leader), others);
    }

    /** What the statistics of {@code proxy} show; nothing if they cannot be read. */
    public static List<Routing> of(NodeName proxy, ProxyView view, NodeName leader) {
      List<Routing> found = new ArrayList<>();
      for (String path : List.of(Event.PRIMARY, Event.REPLICAS)) {
        if (view.reach() == Reach.ANSWERED
            && view.lines().stream().anyMatch(line -> line.backend().equals(path))) {
          found.add(to(view.up(path), leader, proxy.value(), path));
        }
      }
      return found;
    }

    public boolean isForWrites() {
      return path.equals(Event.PRIMARY);
    }

    /** Fewer standbys for writes and more for reads are no difference to wait for. */
    boolean meets(Routing expected) {
      return primary == expected.primary
          && (isForWrites() ? replicas <= expected.replicas : replicas >= expected.replicas);
    }

    /** {@code proxy1 sends reads to the primary and 2 replicas}. */
    String text() {
      return subject() + " " + destinations();
    }

    private String subject() {
      String what = isForWrites() ? "writes" : "reads";
      return (via.equals(Link.CLIENTS) ? "the route" : via) + " sends " + what + " to";
    }

    private String destinations() {
      String standbys = replicas == 1 ? "1 replica" : replicas + " replicas";
      if (primary) {
        return replicas == 0 ? "the primary" : "the primary and " + standbys;
      }
      return replicas == 0 ? "no server" : standbys;
    }
  }

  /** Whether none of the clients' writes reached the primary. */
  public boolean passesNoWrite() {
    return routing.stream()
        .anyMatch(each -> each.via().equals(Link.CLIENTS) && each.isForWrites() && !each.primary());
  }

  /**
   * How the routing that the statistics of {@code proxies} show differs from this baseline.
   * Statistics that could not be read show no difference.
   */
  public List<String> differencesOfProxies(List<Routing> proxies) {
    List<String> read = proxies.stream().map(Routing::via).toList();
    return differences(
        routing.stream().filter(each -> read.contains(each.via())).toList(), proxies);
  }

  /** One line for each of {@code expected} that {@code seen} does not meet. */
  public static List<String> differences(List<Routing> expected, List<Routing> seen) {
    List<String> lines = new ArrayList<>();
    for (Routing wanted : expected) {
      seen.stream()
          .filter(each -> each.via().equals(wanted.via()) && each.path().equals(wanted.path()))
          .findFirst()
          .ifPresentOrElse(
              now -> {
                if (!now.meets(wanted)) {
                  lines.add(now.text() + " instead of " + wanted.destinations());
                }
              },
              () -> lines.add("the statistics of " + wanted.via() + " cannot be read"));
    }
    return lines.stream().distinct().toList();
  }
}
