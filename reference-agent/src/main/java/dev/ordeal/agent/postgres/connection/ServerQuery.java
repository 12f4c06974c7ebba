package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.json.Coercion;
import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.postgres.storage.WalRecords;
import dev.ordeal.names.Lsn;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Queries a running server's status in one statement as one JSON object. The replayed position is
 * read after the received one and after the wait event, so that it is at least as new as they are.
 *
 * <p>It calls functions only. Views such as {@code pg_stat_activity} and {@code
 * pg_stat_replication} join catalogs, and a standby keeps a replayed lock on those until it is
 * promoted.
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
        'waits', CASE WHEN r.recovery
            AND (r.received IS NULL OR (SELECT pid FROM pg_stat_get_wal_receiver()) IS NULL) THEN
          (SELECT bool_or(wait_event = 'RecoveryRetrieveRetryInterval')
            FROM pg_stat_get_activity(NULL) WHERE backend_type = 'startup') END,
        'sizes', CASE WHEN r.recovery AND r.received IS NULL THEN (SELECT json_build_object(
          'segment', bytes_per_wal_segment, 'page', wal_block_size) FROM pg_control_init()) END,
        'replayed', pg_last_wal_replay_lsn()::text,
        'replayed_at', pg_last_xact_replay_timestamp()::text,
        'replay_paused', CASE WHEN r.recovery THEN pg_is_wal_replay_paused() ELSE false END,
        'received_timeline', (SELECT nullif(received_tli, 0) FROM pg_stat_get_wal_receiver()),
        'recorded_timeline', CASE
          WHEN r.recovery THEN greatest(
            (SELECT min_recovery_end_timeline FROM pg_control_recovery()),
            (SELECT timeline_id FROM pg_control_checkpoint()))
          ELSE ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int END,
        'receiver', (SELECT status FROM pg_stat_get_wal_receiver()),
        'latest_end', (SELECT latest_end_lsn::text FROM pg_stat_get_wal_receiver()),
        'archive', current_setting('restore_command', true),
        'names', current_setting('synchronous_standby_names'),
        'system', (SELECT system_identifier::text FROM pg_control_system()),
        'standbys', (SELECT coalesce(json_agg(json_build_object(
            'user', pg_get_userbyid(usesysid), 'name', application_name,
            'address', client_addr, 'state', w.state,
            'sync_state', sync_state, 'priority', sync_priority, 'written', write_lsn::text,
            'flushed', flush_lsn::text, 'replayed', replay_lsn::text) ORDER BY application_name), '[]')
          FROM pg_stat_get_wal_senders() AS w, pg_stat_get_activity(w.pid) AS a))
      FROM (SELECT pg_is_in_recovery() AS recovery, pg_last_wal_receive_lsn() AS received) AS r\
      """;

  private ServerQuery() {}

  public static ServerAnswer parse(String json) {
    Map<String, Object> answer = Coercion.map(Json.value(json));
    boolean isStandby = Coercion.truth(answer.get("recovery"), false);
    int recorded = Coercion.toInt(answer.get("recorded_timeline"), 0);
    return new ServerAnswer(
        new ServerAnswer.Instance(
            startTime(answer), Coercion.toInt(answer.get("version"), 0), text(answer, "system")),
        recorded,
        lsn(answer, "location"),
        isStandby ? Optional.of(recovery(answer)) : Optional.empty(),
        text(answer, "names").orElse(""),
        answer.get("standbys") instanceof List<?> clients
            ? clients.stream().map(Coercion::map).map(ServerQuery::client).toList()
            : List.of());
  }

  private static ServerAnswer.Recovery recovery(Map<String, Object> answer) {
    return new ServerAnswer.Recovery(
        Optional.empty(),
        lsn(answer, "received"),
        new ServerAnswer.Replay(
            lsn(answer, "replayed"),
            text(answer, "replayed_at"),
            Coercion.truth(answer.get("replay_paused"), false),
            Coercion.truth(answer.get("waits"), false),
            text(answer, "archive").filter(command -> !command.isEmpty()).isPresent()),
        new ServerAnswer.Receiver(
            text(answer, "receiver").filter("streaming"::equals).isPresent(),
            Coercion.whole(answer.get("received_timeline")).map(Math::toIntExact),
            lsn(answer, "latest_end")),
        Optional.ofNullable(answer.get("sizes")).map(Coercion::map).map(ServerQuery::sizes));
  }

  private static WalRecords.Sizes sizes(Map<String, Object> sizes) {
    return new WalRecords.Sizes(
        Coercion.whole(sizes.get("segment")).orElseThrow(),
        Math.toIntExact(Coercion.whole(sizes.get("page")).orElseThrow()));
  }

  private static ServerAnswer.Client client(Map<String, Object> row) {
    return new ServerAnswer.Client(
        new ServerStatus.Replica(
            text(row, "user").orElse(""),
            text(row, "name").orElse(""),
            text(row, "address"),
            text(row, "state").orElse(""),
            text(row, "sync_state").orElse(""),
            Coercion.toInt(row.get("priority"), 0)),
        lsn(row, "written"),
        lsn(row, "flushed"),
        lsn(row, "replayed"));
  }

  /** With minutes in the offset, as Patroni reports it. */
  private static String startTime(Map<String, Object> answer) {
    String text = text(answer, "start").orElse("");
    return text.matches(".*[+-][0-9]{2}") ? text + ":00" : text;
  }

  private static Optional<String> text(Map<String, Object> object, String name) {
    return Optional.ofNullable(object.get(name)).map(Coercion::text);
  }

  private static Optional<Lsn> lsn(Map<String, Object> object, String name) {
    return text(object, name).filter(each -> !each.isEmpty()).map(Lsn::parse);
  }
}
