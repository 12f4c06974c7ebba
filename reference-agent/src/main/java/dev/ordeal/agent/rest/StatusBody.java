package dev.ordeal.agent.rest;

import dev.ordeal.agent.configuration.TagRules;
import dev.ordeal.agent.cycle.MemberIdentity;
import dev.ordeal.agent.cycle.NodeSnapshot;
import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.cycle.Timestamps;
import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.RecordFormat;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The body of {@code /patroni} and of the health checks. Flags that are false are omitted. */
final class StatusBody {
  private StatusBody() {}

  /** With the record that other members need for an election. */
  static Map<String, @Nullable Object> of(
      MemberIdentity identity, NodeStatus node, ClusterRecord record) {
    Map<String, @Nullable Object> body = of(identity, node);
    if (record.leader().isPresent()) {
      body.put(RecordFormat.FIELD, RecordFormat.written(record));
    }
    return body;
  }

  static Map<String, @Nullable Object> of(MemberIdentity identity, NodeStatus node) {
    NodeSnapshot snapshot = node.snapshot();
    Map<String, @Nullable Object> body = new LinkedHashMap<>();
    body.put("state", node.state());
    node.answer()
        .ifPresent(server -> body.put("postmaster_start_time", server.postmasterStartTime()));
    body.put("role", node.role().text());
    node.answer().ifPresent(server -> addServer(body, server));
    addFlag(body, "sync_standby", node.role() == MemberRole.REPLICA && node.isSyncStandby());
    addFlag(body, "quorum_standby", node.role() == MemberRole.REPLICA && node.isQuorumStandby());
    node.answer()
        .map(ServerStatus::replication)
        .filter(lines -> !lines.isEmpty())
        .ifPresent(lines -> body.put("replication", lines.stream().map(StatusBody::line).toList()));
    addFlag(body, "pause", snapshot.settings().paused());
    addFlag(body, "cluster_unlocked", node.isUnlocked());
    addFlag(body, "failsafe_mode_is_active", snapshot.leadership().failsafeActive());
    Optional<String> obstacle = snapshot.leadership().withoutFastFailover();
    snapshot
        .settings()
        .failover()
        .fastTimeout()
        .ifPresent(timeout -> body.put("fast_failover", fastFailover(timeout, obstacle)));
    body.put("dcs_last_seen", snapshot.storeRead().wallClock().getEpochSecond());
    Map<String, Object> tags = TagRules.published(snapshot.tags());
    if (!tags.isEmpty()) {
      body.put("tags", tags);
    }
    snapshot
        .server()
        .data()
        .systemIdentifier()
        .ifPresent(identifier -> body.put("database_system_identifier", identifier));
    if (!snapshot.restarts().pending().isEmpty()) {
      body.put("pending_restart", true);
      body.put("pending_restart_reason", snapshot.restarts().pending());
    }
    snapshot
        .restarts()
        .scheduled()
        .ifPresent(restart -> body.put("scheduled_restart", scheduledRestart(restart)));
    addFlag(body, "watchdog_failed", snapshot.leadership().watchdogFailed());
    addFlag(body, "disk_full", snapshot.server().data().diskFull());
    if (!snapshot.leadership().lostSlots().isEmpty()) {
      body.put("lost_slots", List.copyOf(snapshot.leadership().lostSlots()));
    }
    node.impairment().ifPresent(found -> body.put("impairment", impairment(found)));
    Map<String, Object> patroni = new LinkedHashMap<>();
    patroni.put("version", identity.version());
    patroni.put("scope", identity.scope());
    patroni.put("name", identity.name());
    body.put("patroni", patroni);
    return body;
  }

  private static Map<String, Object> fastFailover(Duration timeout, Optional<String> obstacle) {
    Map<String, Object> state = new LinkedHashMap<>();
    state.put("available", obstacle.isEmpty());
    state.put("timeout", timeout.toMillis() / 1000.0);
    obstacle.ifPresent(reason -> state.put("reason", reason));
    return state;
  }

  private static Map<String, Object> impairment(Impairment found) {
    Map<String, Object> state = new LinkedHashMap<>();
    state.put("reason", found.reason());
    state.put("prevents_service", found.preventsService());
    return state;
  }

  private static void addServer(Map<String, @Nullable Object> body, ServerStatus server) {
    body.put("server_version", server.serverVersion());
    body.put("xlog", server.role() == Role.PRIMARY ? written(server) : replayed(server));
    body.put("timeline", server.timeline());
    server.replicationState().ifPresent(state -> body.put("replication_state", state));
  }

  private static Map<String, @Nullable Object> written(ServerStatus server) {
    Map<String, @Nullable Object> wal = new LinkedHashMap<>();
    wal.put("location", server.wal().location().map(Lsn::bytes).orElse(0L));
    return wal;
  }

  private static Map<String, @Nullable Object> replayed(ServerStatus server) {
    Map<String, @Nullable Object> wal = new LinkedHashMap<>();
    // Without the end of the WAL, other agents would take the replayed position for it.
    server
        .wal()
        .received()
        .ifPresent(received -> {
          wal.put("received_location", received.bytes());
          server.wal().replayed().ifPresent(at -> wal.put("replayed_location", at.bytes()));
        });
    wal.put("replayed_timestamp", server.wal().replayedTimestamp().orElse(null));
    wal.put("paused", server.wal().replayPaused());
    return wal;
  }

  private static Map<String, @Nullable Object> line(ServerStatus.Replica replica) {
    Map<String, @Nullable Object> line = new LinkedHashMap<>();
    line.put("usename", replica.user());
    line.put("application_name", replica.applicationName());
    line.put("client_addr", replica.clientAddress().orElse(null));
    line.put("state", replica.state());
    line.put("sync_state", replica.syncState());
    line.put("sync_priority", replica.syncPriority());
    return line;
  }

  private static Map<String, Object> scheduledRestart(NodeSnapshot.ScheduledRestart restart) {
    Map<String, Object> scheduled = new LinkedHashMap<>();
    scheduled.put("schedule", Timestamps.compact(restart.schedule()));
    scheduled.putAll(restart.filters());
    return scheduled;
  }

  private static void addFlag(Map<String, @Nullable Object> body, String name, boolean value) {
    if (value) {
      body.put(name, true);
    }
  }
}
