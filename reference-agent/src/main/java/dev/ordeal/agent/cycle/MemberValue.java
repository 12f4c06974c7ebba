package dev.ordeal.agent.cycle;

import static dev.ordeal.agent.policy.model.Comparables.max;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.RecordFormat;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.synchronous.SynchronousStandbyExit;
import dev.ordeal.agent.policy.takeover.FastFailover;
import dev.ordeal.names.Lsn;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The value of this node's member key. Pure. */
final class MemberValue {

  private MemberValue() {}

  /**
   * @param addresses {@code conn_url}, {@code api_url} and, where there is one, {@code proxy_url}
   * @param checkpointAfterPromote false from a promotion to its first checkpoint
   */
  static Map<String, Object> of(
      Observation seen,
      Map<String, String> addresses,
      MemberRole role,
      boolean checkpointAfterPromote,
      Map<String, Map<String, String>> pendingRestart,
      Optional<NodeSnapshot.ScheduledRestart> scheduledRestart) {
    Server server = seen.server();
    Map<String, Object> value = basic(addresses, state(seen), role, seen.settings());
    if (seen.isNamedLeader()
        && !server.isRunning()
        && seen.store().member(seen.me()).filter(before -> !before.marksName()).isPresent()) {
      // The standbys must keep their plain names until this agent can list the marked ones.
      value.remove(Member.MARKS_NAME);
    }
    Map<String, Object> tags = SynchronousStandbyExit.tags(seen);
    if (!tags.isEmpty()) {
      value.put("tags", tags);
    }
    if (!pendingRestart.isEmpty()) {
      value.put("pending_restart", true);
      value.put("pending_restart_reason", pendingRestart);
    }
    scheduledRestart.ifPresent(restart -> value.put("scheduled_restart", restart.written()));

    if (server.data().directory() == Server.DataDirectory.EMPTY) {
      value.put(Member.WITHOUT_DATA, true);
    }
    if (seen.memory().server().duplicateTimeline()) {
      value.put(Member.DUPLICATE_TIMELINE, true);
    }
    if (seen.isStoreOutdated()) {
      value.put(RecordFormat.FIELD, RecordFormat.written(seen.record()));
    }
    if (seen.settings().paused()) {
      value.put("pause", true);
    }
    if (server.isPrimary() && !checkpointAfterPromote) {
      value.put("checkpoint_after_promote", false);
    }
    if (server.isRunning()) {
      positions(value, server, seen.settings().hasArchive());
    }
    return value;
  }

  /** The other members take a stopped server for one that accepts no writes until it is elected. */
  private static ServerState state(Observation seen) {
    boolean restarts = seen.job().filter(job -> job.kind() == Job.Kind.RESTART).isPresent();
    ServerState state = seen.server().state();
    return restarts && state == ServerState.STOPPED ? ServerState.RESTARTING : state;
  }

  /** The fields that every value has, also the last one of an agent that exits. */
  static Map<String, Object> basic(
      Map<String, String> addresses, ServerState state, MemberRole role, DynamicSettings settings) {
    Map<String, Object> value = new LinkedHashMap<>(addresses);
    value.put("state", state.text());
    value.put("role", role.text());
    value.put("version", MemberIdentity.CONTRACT_VERSION);
    value.put("agent", MemberIdentity.AGENT);
    value.put(Member.MARKS_NAME, true);
    if (FastFailover.takesPart(settings)) {
      value.put(Member.FAST_FAILOVER, true);
    }
    return value;
  }

  private static void positions(Map<String, Object> value, Server server, boolean hasArchive) {
    server.wal().position().ifPresent(lsn -> value.put("xlog_location", lsn.bytes()));
    received(server).ifPresent(lsn -> value.put("receive_lsn", lsn.bytes()));
    server.wal().replayed().ifPresent(lsn -> value.put("replay_lsn", lsn.bytes()));
    if (server.isReplica() && (server.replication().streaming() || hasArchive)) {
      value.put(
          "replication_state",
          server.replication().streaming() ? "streaming" : "in archive recovery");
    }
    server.wal().timeline().ifPresent(timeline -> value.put("timeline", timeline));
  }

  /**
   * A WAL receiver that has just started reports the beginning of its segment, although more is
   * replayed.
   */
  private static Optional<Lsn> received(Server server) {
    return server.wal().received().map(lsn -> max(lsn, server.wal().replayed().orElse(lsn)));
  }

  /** This node's role to publish. */
  static MemberRole role(Observation seen, MemberRole before) {
    Server server = seen.server();
    if (server.data().directory() == Server.DataDirectory.EMPTY) {
      return MemberRole.UNINITIALIZED;
    }
    if (server.isPrimary()) {
      return seen.isNamedLeader() || seen.store().leader().isEmpty() || !seen.storeReachable()
          ? MemberRole.PRIMARY
          : MemberRole.DEMOTED;
    }
    if (server.isReplica()) {
      MemberRole leading =
          seen.isStandbyCluster() ? MemberRole.STANDBY_LEADER : MemberRole.PROMOTED;
      return seen.leads() ? leading : MemberRole.REPLICA;
    }
    // Candidates wait for a member that reports itself as primary.
    boolean givingUp =
        before == MemberRole.DEMOTED
            || seen.job().filter(job -> job.kind() == Job.Kind.DEMOTE).isPresent();
    boolean staysPrimary =
        seen.memory().server().wasPrimary()
            && (seen.leads() || server.mayTakeWrites())
            && !givingUp
            && !seen.isStandbyCluster();
    if (seen.isNamedLeader()) {
      return staysPrimary ? MemberRole.PRIMARY : demoted(before);
    }
    return before == MemberRole.STANDBY_LEADER ? MemberRole.REPLICA : demoted(before);
  }

  private static MemberRole demoted(MemberRole before) {
    return before == MemberRole.PRIMARY || before == MemberRole.PROMOTED
        ? MemberRole.DEMOTED
        : before;
  }
}
