package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.json.Coercion;
import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.postgres.storage.WalRecords;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Queries a running server's status in one statement as one JSON object. The replayed position is
 * read after the received one and after the wait event, so that it is at least as new as they are.
 */
public final class ServerQuery {
  public static final String SQL =
      """
      SELECT json_build_object(
        'recovery', r.recovery,
        'start', pg_postmaster_start_time()::text,
        'version', current_setting('server_version_num')::int,
        'location', CASE WHEN r.recovery THEN NULL ELSE pg_current_wal_flush_lsn()::text END,
        'received', r.received::text,
        'waits', CASE WHEN r.recovery AND r.received IS NULL THEN
          (SELECT bool_or(wait_event = 'RecoveryRetrieveRetryInterval')
            FROM pg_stat_activity WHERE backend_type = 'startup') END,
        'sizes', CASE WHEN r.recovery AND r.received IS NULL THEN (SELECT json_build_object(
          'segment', bytes_per_wal_segment, 'page', wal_block_size) FROM pg_control_init()) END,
        'replayed', pg_last_wal_replay_lsn()::text,
        'replayed_at', pg_last_xact_replay_timestamp()::text,
        'replay_paused', CASE WHEN r.recovery THEN pg_is_wal_replay_paused() ELSE false END,
        'received_timeline', (SELECT nullif(received_tli, 0) FROM pg_stat_wal_receiver),
        'recorded_timeline', CASE
          WHEN r.recovery THEN greatest(
            (SELECT min_recovery_end_timeline FROM pg_control_recovery()),
            (SELECT timeline_id FROM pg_control_checkpoint()))
          ELSE ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int END,
        'receiver', (SELECT status FROM pg_stat_wal_receiver),
        'latest_end', (SELECT latest_end_lsn::text FROM pg_stat_wal_receiver),
        'archive', current_setting('restore_command', true),
        'names', current_setting('synchronous_standby_names'),
        'system', (SELECT system_identifier::text FROM pg_control_system()),
        'standbys', (SELECT coalesce(json_agg(json_build_object(
            'user', usename, 'name', application_name, 'address', client_addr, 'state', state,
            'sync_state', sync_state, 'priority', sync_priority, 'written', write_lsn::text,
            'flushed', flush_lsn::text, 'replayed', replay_lsn::text) ORDER BY application_name), '[]')
          FROM pg_stat_replication))
      FROM (SELECT pg_is_in_recovery() AS recovery, pg_last_wal_receive_lsn() AS received) AS r\
      """;

  private static final Lsn UNKNOWN_POSITION = new Lsn(0);
  private final Map<String, Object> answer;

  private ServerQuery(Map<String, Object> answer) {
    this.answer = answer;
  }

  public static ServerQuery parse(String json) {
    return new ServerQuery(Coercion.map(Json.value(json)));
  }

  /**
   * The status of a standby with the results of {@link StandbyPosition}.
   *
   * @param timeline of the end of its WAL; empty if unknown
   * @param received how far its WAL reaches, unless it has replayed more; empty if unknown
   */
  ServerQuery withWal(Optional<Integer> timeline, Optional<Lsn> received) {
    return with("timeline", timeline).with("received", received.map(Lsn::toString));
  }

  ServerQuery notStreaming() {
    return with("receiver", Optional.empty()).with("latest_end", Optional.empty());
  }

  private ServerQuery with(String name, Optional<?> value) {
    Map<String, Object> changed = new LinkedHashMap<>(answer);
    changed.remove(name);
    value.ifPresent(known -> changed.put(name, known));
    return new ServerQuery(changed);
  }

  public Role role() {
    return Coercion.truth(answer.get("recovery"), false) ? Role.REPLICA : Role.PRIMARY;
  }

  /** The timeline of {@link #position}; empty if unknown. */
  public Optional<Integer> timeline() {
    return role() == Role.PRIMARY ? Optional.of(recordedTimeline()) : number("timeline");
  }

  /** The timeline of a primary; on a replica that of the control file, which may be older. */
  int recordedTimeline() {
    return Coercion.toInt(answer.get("recorded_timeline"), 0);
  }

  /** The timeline of the WAL receiver; empty while none runs. */
  Optional<Integer> receivedTimeline() {
    return number("received_timeline");
  }

  /** Whether a replica without a received position has replayed all WAL that it could find. */
  boolean waitsForWal() {
    return Coercion.truth(answer.get("waits"), false);
  }

  /** Only for a replica without a received position. */
  WalRecords.Sizes walSizes() {
    Map<String, Object> sizes = Coercion.map(answer.get("sizes"));
    return new WalRecords.Sizes(
        Coercion.whole(sizes.get("segment")).orElseThrow(),
        Math.toIntExact(Coercion.whole(sizes.get("page")).orElseThrow()));
  }

  public String names() {
    return text("names").orElse("");
  }

  public Optional<String> systemIdentifier() {
    return text("system");
  }

  public boolean streaming() {
    return text("receiver").filter("streaming"::equals).isPresent();
  }

  /** Whether the replay is paused, by a user or because a parameter is too small. */
  public boolean replayPaused() {
    return Coercion.truth(answer.get("replay_paused"), false);
  }

  public Optional<Lsn> received() {
    return role() == Role.REPLICA ? lsn("received") : Optional.empty();
  }

  public Optional<Lsn> replayed() {
    return role() == Role.REPLICA ? lsn("replayed") : Optional.empty();
  }

  /**
   * Flush position of a primary; the greater of received and replayed on a replica. Unknown without
   * a received position: there may be WAL that is not replayed yet.
   */
  public Optional<Lsn> position() {
    if (role() == Role.PRIMARY) {
      return lsn("location");
    }
    return received().map(one -> replayed().filter(two -> two.compareTo(one) > 0).orElse(one));
  }

  /** Clients that report a flush position; one that only reads the timeline history never does. */
  public List<Server.Standby> standbys() {
    List<Server.Standby> standbys = new ArrayList<>();
    for (Map<String, Object> each : clients()) {
      lsn(each, "flushed")
          .ifPresent(flushed ->
              standbys.add(
                  new Server.Standby(
                      text(each, "name").orElse(""),
                      text(each, "state").orElse(""),
                      text(each, "sync_state").orElse(""),
                      lsn(each, "written").orElse(UNKNOWN_POSITION),
                      flushed,
                      lsn(each, "replayed").orElse(UNKNOWN_POSITION))));
    }
    return standbys;
  }

  public ServerStatus status() {
    List<ServerStatus.Replica> replicas = new ArrayList<>();
    for (Map<String, Object> each : clients()) {
      replicas.add(
          new ServerStatus.Replica(
              text(each, "user").orElse(""),
              text(each, "name").orElse(""),
              text(each, "address"),
              text(each, "state").orElse(""),
              text(each, "sync_state").orElse(""),
              Coercion.toInt(each.get("priority"), 0)));
    }
    return new ServerStatus(
        startTime(),
        Coercion.toInt(answer.get("version"), 0),
        role(),
        timeline().orElseGet(this::recordedTimeline),
        new ServerStatus.Wal(
            lsn("location"),
            received(),
            replayed(),
            role() == Role.REPLICA ? text("replayed_at") : Optional.empty(),
            replayPaused(),
            lsn("latest_end")),
        replicationState(),
        replicas);
  }

  private List<Map<String, Object>> clients() {
    return answer.get("standbys") instanceof List<?> clients
        ? clients.stream().map(Coercion::map).toList()
        : List.of();
  }

  private Optional<String> replicationState() {
    if (role() == Role.PRIMARY) {
      return Optional.empty();
    }
    if (streaming()) {
      return Optional.of("streaming");
    }
    return text("archive").filter(each -> !each.isEmpty()).map(each -> "in archive recovery");
  }

  /** Start time with minutes in the offset, as Patroni reports it. */
  String startTime() {
    String text = text("start").orElse("");
    return text.matches(".*[+-][0-9]{2}") ? text + ":00" : text;
  }

  private Optional<String> text(String name) {
    return text(answer, name);
  }

  private Optional<Integer> number(String name) {
    return Coercion.whole(answer.get(name)).map(Math::toIntExact);
  }

  private Optional<Lsn> lsn(String name) {
    return lsn(answer, name);
  }

  private static Optional<String> text(Map<String, Object> object, String name) {
    return Optional.ofNullable(object.get(name)).map(Coercion::text);
  }

  private static Optional<Lsn> lsn(Map<String, Object> object, String name) {
    return text(object, name).filter(each -> !each.isEmpty()).map(Lsn::parse);
  }
}
