package dev.ordeal.live.probes;

import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.AgentView;
import dev.ordeal.environment.running.Probes.ServerView;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the leader without the store, from the reports of agents or servers. A node that does not
 * answer may be the leader, so there is none only if all nodes deny it.
 */
final class ReportedLeader {
  private Optional<Claim> last = Optional.empty();

  /** A node reports to be the leader. */
  record Claim(NodeName node, Optional<Integer> timeline) {}

  /**
   * The result of asking all nodes.
   *
   * @param silent the nodes that did not answer
   * @param byAgents whether agents were asked, which know the leader key; a server does not know
   *     that it was replaced
   */
  record Reports(List<Claim> claims, List<NodeName> silent, boolean byAgents) {
    static Reports ofAgents(LiveProbes probes, List<NodeName> nodes, Duration limit) {
      var views = LiveProbes.inParallel(nodes, node -> probes.recentAgent(node, limit));
      var reports = new Reports(new ArrayList<>(), new ArrayList<>(), true);
      for (NodeName node : nodes) {
        AgentView view = views.apply(node);
        reports.add(
            node,
            view.primaryStatus().map(status -> status == HttpURLConnection.HTTP_OK),
            view.timeline());
      }
      return reports;
    }

    static Reports ofServers(Probes probes, List<NodeName> nodes, Duration limit) {
      var views = LiveProbes.inParallel(nodes, node -> probes.server(node, limit));
      var reports = new Reports(new ArrayList<>(), new ArrayList<>(), false);
      for (NodeName node : nodes) {
        ServerView view = views.apply(node);
        reports.add(node, view.role().map(Role.PRIMARY::equals), view.timeline());
      }
      return reports;
    }

    private void add(NodeName node, Optional<Boolean> leads, Optional<Integer> timeline) {
      if (leads.isEmpty()) {
        silent.add(node);
      } else if (leads.get()) {
        claims.add(new Claim(node, timeline));
      }
    }
  }

  /**
   * What reports show.
   *
   * @param leader empty if there is none, or if it is not known
   * @param silent if the leader is not known for lack of answers, the nodes that gave none
   */
  record Result(Optional<NodeName> leader, boolean known, List<NodeName> silent) {
    static Result of(Optional<NodeName> leader) {
      return new Result(leader, true, List.of());
    }

    static Result unknown(List<NodeName> silent) {
      return new Result(Optional.empty(), false, List.copyOf(silent));
    }
  }

  /** Evaluates the latest reports. */
  synchronized Result next(Reports reports) {
    if (reports.claims().isEmpty()) {
      return reports.silent().isEmpty()
          ? Result.of(Optional.empty())
          : Result.unknown(reports.silent());
    }
    Optional<Claim> silentLeader = last.filter(claim -> reports.silent().contains(claim.node()));
    Optional<Claim> newest = newest(reports.claims());
    if (newest.isEmpty()) {
      return Result.unknown(List.of());
    }
    if (!reports.byAgents() && silentLeader.filter(old -> isNewer(old, newest.get())).isPresent()) {
      return Result.unknown(reports.silent());
    }
    last = newest;
    return Result.of(newest.map(Claim::node));
  }

  /** The node that was last known to be the leader. */
  synchronized Optional<NodeName> last() {
    return last.map(Claim::node);
  }

  /** Forgets the last leader, whose cluster was replaced. */
  synchronized void reset() {
    last = Optional.empty();
  }

  /** The claim on the highest timeline; of equal ones, that of the last leader. */
  private Optional<Claim> newest(List<Claim> claims) {
    if (claims.size() == 1) {
      return Optional.of(claims.getFirst());
    }
    if (claims.stream().anyMatch(claim -> claim.timeline().isEmpty())) {
      return Optional.empty();
    }
    Optional<NodeName> before = last.map(Claim::node);
    return claims.stream()
        .max(
            Comparator.<Claim, Integer>comparing(claim -> claim.timeline().orElseThrow())
                .thenComparing(claim -> before.equals(Optional.of(claim.node()))));
  }

  private static boolean isNewer(Claim one, Claim other) {
    return one.timeline()
        .flatMap(first -> other.timeline().map(second -> first > second))
        .orElse(false);
  }
}
