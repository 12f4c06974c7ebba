package dev.ordeal.agent.rest;

import dev.ordeal.agent.configuration.TagRules;
import dev.ordeal.agent.cycle.NodeSnapshot;
import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Answers the health checks of proxies and orchestrators with 200 or 503, from the last published
 * state; only readiness and a lag limit query the server. A server that does not answer this query
 * takes no reads; writes follow the published state, so that one slow query does not take the
 * primary out.
 *
 * <p>Stricter than Patroni in three points: no path sends reads to a diverged replica; none sends
 * writes to a server that is not running or not yet in production, even if the node holds the
 * leader key; and none does once the node begins to give up leadership, so that a stopping server
 * does not have to refuse clients one by one.
 */
final class HealthChecks {
  private final NodeStatus node;
  private final NodeSnapshot snapshot;
  private final Map<String, String> query;

  private HealthChecks(NodeStatus node, Map<String, String> query) {
    this.node = node;
    this.snapshot = node.snapshot();
    this.query = query;
  }

  /** Whether the answer requires a query of the server. */
  static boolean needsServer(String path, Map<String, String> query) {
    return path.equals("/readiness") || (query.containsKey("lag") && !path.equals("/liveness"));
  }

  /**
   * @param node with the server's answer if {@link #needsServer} requires it
   * @return 200 or 503
   */
  static int code(String path, Map<String, String> query, NodeStatus node) {
    var checks = new HealthChecks(node, query);
    boolean passes =
        switch (path) {
          case "/liveness" -> checks.isAlive();
          case "/readiness" -> checks.isReady();
          default -> checks.passes(path.equals("/") ? "/primary" : path);
        };
    return passes ? 200 : 503;
  }

  private boolean passes(String path) {
    if (path.contains("standby_leader") || path.contains("standby-leader")) {
      return leadsStandbyCluster();
    }
    if (path.contains("leader")) {
      return leads();
    }
    if (path.contains("master") || path.contains("primary") || path.contains("read-write")) {
      return isPrimary();
    }
    return hasTags() && passesAsReplica(path);
  }

  private boolean passesAsReplica(String path) {
    if (path.contains("replica")) {
      return standbyUp();
    }
    if (path.contains("read-only") && !path.contains("sync") && !path.contains("quorum")) {
      return isAnyLeader() || standbyUp();
    }
    if (path.contains("health")) {
      return node.isRunning();
    }
    if (node.view().isEmpty()) {
      return false;
    }
    return switch (path) {
      case "/sync", "/synchronous" -> node.isSyncStandby() && standbyUp();
      case "/quorum" -> node.isQuorumStandby() && standbyUp();
      case "/async", "/asynchronous" ->
          !node.isSyncStandby() && !node.isQuorumStandby() && standbyUp();
      case "/read-only-sync", "/read-only-synchronous" ->
          isAnyLeader() || (node.isSyncStandby() && standbyUp());
      case "/read-only-quorum" -> isAnyLeader() || (node.isQuorumStandby() && standbyUp());
      default -> false;
    };
  }

  private boolean isAnyLeader() {
    return isPrimary() || leadsStandbyCluster();
  }

  private boolean isPrimary() {
    return snapshot.settings().standbyCluster().isEmpty()
        && snapshot.server().acceptsWrites()
        && !snapshot.isSteppingDown()
        && holdsKey();
  }

  private boolean leadsStandbyCluster() {
    if (followsLocalRole()) {
      return role() == MemberRole.STANDBY_LEADER;
    }
    return isStandbyCluster() && leads() && role() != MemberRole.PRIMARY;
  }

  /** Leader in the sense of {@code /leader}; while paused, whatever the state of the server. */
  private boolean leads() {
    if (followsLocalRole()) {
      return role() == MemberRole.PRIMARY || role() == MemberRole.STANDBY_LEADER;
    }
    boolean serves =
        isStandbyCluster() ? snapshot.server().isRunning() : snapshot.server().acceptsWrites();
    return holdsKey() && (serves || snapshot.settings().paused());
  }

  private boolean holdsKey() {
    return followsLocalRole() || snapshot.leads(node.now());
  }

  /** A paused node is not demoted, so without a store its own role counts. */
  private boolean followsLocalRole() {
    return snapshot.settings().paused() && node.view().isEmpty();
  }

  private boolean standbyUp() {
    boolean leadsStandbys = isStandbyCluster() && snapshot.leads(node.now());
    return node.isRunning()
        && role() == MemberRole.REPLICA
        && !leadsStandbys
        && !snapshot.tags().noLoadBalance()
        && !lags()
        && !snapshot.diverged()
        && !isPastEndOfTimeline();
  }

  /**
   * Such a replica has rows that the cluster has lost, and receives no new ones. That remains true
   * while the store is unreachable, so the age of the view does not matter.
   */
  private boolean isPastEndOfTimeline() {
    Server.Wal wal = snapshot.server().wal();
    return !isStandbyCluster()
        && snapshot
            .store()
            .filter(view -> view.showsDivergence(wal.timeline(), wal.replayed()))
            .filter(view -> !streamsTimelineOfLeader(view))
            .isPresent();
  }

  /**
   * This disproves a history that says that the timeline has ended. Streaming alone does not: a
   * diverged replica streams its own timeline up to the fork on every attempt to reconnect.
   */
  private boolean streamsTimelineOfLeader(StoreView view) {
    return snapshot.server().replication().streaming()
        && view.leaderMember()
            .filter(leader -> leader.role() == MemberRole.PRIMARY)
            .map(leader -> leader.replication().timeline())
            .filter(snapshot.server().wal().timeline()::equals)
            .isPresent();
  }

  private boolean isStandbyCluster() {
    return snapshot.settings().standbyCluster().isPresent();
  }

  private MemberRole role() {
    return snapshot
        .server()
        .role()
        .map(role -> NodeStatus.roleOf(snapshot, role))
        .orElse(snapshot.role());
  }

  private boolean lags() {
    OptionalLong limit = lagLimit();
    if (limit.isEmpty()) {
      return false;
    }
    if (node.answer().isEmpty()) {
      return true;
    }
    long replayed = bytes(node.answer().flatMap(serverStatus -> serverStatus.wal().replayed()));
    long source = sourcePosition();
    return source > 0 && source - replayed > limit.getAsLong();
  }

  private OptionalLong lagLimit() {
    return SizeText.bytes(query.getOrDefault("lag", ""));
  }

  /** The latest known WAL position of the source; 0 if unknown. */
  private long sourcePosition() {
    return Math.max(
        bytes(node.view().map(StoreView::status).flatMap(status -> status.optime())),
        bytes(node.answer().flatMap(serverStatus -> serverStatus.wal().latestEnd())));
  }

  private static long bytes(Optional<Lsn> position) {
    return position.map(Lsn::bytes).orElse(0L);
  }

  private boolean hasTags() {
    if (query.isEmpty()) {
      return true;
    }
    Map<String, Object> tags = TagRules.published(snapshot.tags());
    return query.entrySet().stream()
        .filter(entry -> entry.getKey().startsWith("tag_"))
        .allMatch(entry -> {
          Object tag = tags.get(entry.getKey().substring("tag_".length()));
          return tag != null && String.valueOf(tag).equals(entry.getValue());
        });
  }

  private boolean isAlive() {
    Duration timeToLive = snapshot.settings().timing().timeToLive();
    Duration limit = snapshot.server().isPrimary() ? timeToLive : timeToLive.multipliedBy(2);
    return snapshot.settings().paused()
        || node.now().since(snapshot.lastCycle().ended()).compareTo(limit) < 0;
  }

  private boolean isReady() {
    if (snapshot.leads(node.now())) {
      return true;
    }
    ServerStatus server = node.answer().orElse(null);
    if (!snapshot.server().isRunning()
        || server == null
        || server.role() == Role.PRIMARY
        || server.replicationState().filter("streaming"::equals).isEmpty()) {
      return false;
    }
    if (node.view().isEmpty() && server.wal().latestEnd().isEmpty()) {
      return snapshot.leadership().failsafeActive();
    }
    boolean byReceived = "write".equals(query.get("mode"));
    long reached =
        byReceived
            ? bytes(server.wal().received().or(() -> server.wal().replayed()))
            : bytes(server.wal().replayed());
    return sourcePosition() - reached
        <= lagLimit().orElse(snapshot.settings().failover().maximumLag());
  }
}
