package dev.ordeal.containers;

import dev.ordeal.containers.addresses.AddressPlan;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.SingleStatement;
import dev.ordeal.names.NodeName;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Removes WAL that a running cluster no longer needs. Every new leader begins a segment of its own
 * timeline, and trials write too little to leave the old ones behind: pg_rewind copies them all, so
 * a reused cluster would recover more slowly than a new one, and in the end fill its disks.
 */
record OldWal(AddressPlan addresses, Login superuser) {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String RELOAD = "select pg_reload_conf()";

  /** Two seconds at most: a standby that lags keeps its WAL until the next trial. */
  private static final String AWAIT_STANDBYS =
      """
      do $$ declare goal pg_lsn := pg_current_wal_flush_lsn(); begin
        for attempt in 1..200 loop
          exit when not exists (select from pg_stat_replication where replay_lsn < goal);
          perform pg_sleep(0.01);
        end loop;
      end $$
      """;

  /** As the agent does in its next cycle, or is doing now. */
  private static final String ADVANCE_SLOTS =
      """
      do $$ begin
        perform pg_replication_slot_advance(slot_name, '%1$s') from pg_replication_slots
        where slot_name in ('%2$s') and not active and restart_lsn < '%1$s';
      exception when object_in_use or object_not_in_prerequisite_state then null;
      end $$
      """;

  /**
   * Begins a new segment on {@code leader}; then every node removes the older ones.
   *
   * @throws EnvironmentFailed when a server does not answer
   */
  void remove(NodeName leader, List<NodeName> nodes) {
    String flushed =
        execute(
                leader,
                "select pg_switch_wal()",
                AWAIT_STANDBYS,
                "checkpoint",
                AWAIT_STANDBYS,
                "select coalesce(min(flush_lsn), '0/0') from pg_stat_replication")
            .getLast();
    String slots =
        nodes.stream()
            .map(node -> node.value().replaceAll("\\W", "_"))
            .collect(Collectors.joining("', '"));
    Parallel.forEach(
        nodes.stream().filter(node -> !node.equals(leader)).toList(),
        node -> execute(node, ADVANCE_SLOTS.formatted(flushed, slots), "checkpoint"));
  }

  /** The same, without keeping or recycling any segment. All nodes must be streaming. */
  void removeAll(NodeName leader, List<NodeName> nodes) {
    try {
      Parallel.forEach(
          nodes,
          node ->
              execute(
                  node,
                  "alter system set wal_keep_size = 0",
                  "alter system set wal_recycle = off",
                  RELOAD));
      remove(leader, nodes);
    } finally {
      Parallel.forEach(
          nodes,
          node ->
              execute(
                  node,
                  "alter system reset wal_keep_size",
                  "alter system reset wal_recycle",
                  RELOAD));
    }
  }

  private List<String> execute(NodeName node, String... statements) {
    try {
      return SingleStatement.column(
          addresses.of(node, ServicePorts.POSTGRESQL), superuser, List.of(statements), LIMIT);
    } catch (SQLException e) {
      throw new EnvironmentFailed(
          "could not remove old WAL on %s: %s".formatted(node, e.getMessage()), e);
    }
  }
}
