package dev.ordeal.live.audit;

import dev.ordeal.environment.Command;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.WalChain;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.IntegrityChecked.Subject;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.live.Logins;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the stored data of a settled cluster, one node at a time so that it stays healthy. */
public record IntegrityAudit(
    World world,
    List<NodeName> nodes,
    Addresses addresses,
    Logins logins,
    Shell shell,
    Recorder recorder) {
  private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(60);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
  private static final int MOST_NAMES = 5;

  /** Debian keeps it off the search path. */
  static final String AMCHECK =
      """
      for folder in /usr/lib/postgresql/*/bin; do PATH=$PATH:$folder; done
      LC_ALL=C PGOPTIONS='-c statement_timeout=0' pg_amcheck --all --heapallindexed
      """;

  /** Runs a script on a node, in which PostgreSQL's programs connect to its server. */
  public interface Shell {
    Command.Result run(NodeName node, String script, Duration limit);
  }

  private interface Attempt<T> {
    T get() throws SQLException;
  }

  public void run(Subject subject, Optional<NodeName> leader) {
    try (var _ = Waiting.begin("the stored data to be checked")) {
      NodeName primary = leader.orElseThrow(() -> new SQLException("the leader is unknown"));
      switch (subject) {
        case RELATIONS -> relations(primary);
        case REPLICAS -> replicas(primary);
        case ARCHIVE -> check(subject, primary, () -> archive(primary));
      }
    } catch (SQLException e) {
      report(
          subject,
          leader.orElse(nodes.getFirst()),
          Optional.empty(),
          String.valueOf(e.getMessage()));
    }
  }

  private void relations(NodeName primary) throws SQLException {
    for (String database : server(primary).databases()) {
      server(primary)
          .in(database)
          .column(
              "CREATE EXTENSION IF NOT EXISTS amcheck SCHEMA pg_catalog",
              "ALTER EXTENSION amcheck UPDATE");
    }
    String position = server(primary).position();
    for (NodeName node : nodes) {
      check(
          Subject.RELATIONS,
          node,
          () -> {
            awaitReplay(node, position);
            return AmcheckOutput.corruption(shell.run(node, AMCHECK, StoredData.LIMIT))
                .map(text -> "On " + node + ", pg_amcheck reports " + text);
          });
    }
  }

  private void replicas(NodeName primary) throws SQLException {
    Map<String, String> expected = server(primary).digests();
    String position = server(primary).position();
    for (NodeName node : nodes.stream().filter(each -> !each.equals(primary)).toList()) {
      check(
          Subject.REPLICAS,
          node,
          () -> {
            awaitReplay(node, position);
            Map<String, String> found = server(node).digests();
            List<String> differing = differences(expected, found);
            if (differing.isEmpty()) {
              return Optional.empty();
            }
            List<String> changing =
                new ArrayList<>(differences(expected, server(primary).digests()));
            awaitReplay(node, server(primary).position());
            changing.addAll(differences(found, server(node).digests()));
            List<String> lasting =
                differing.stream().filter(table -> !changing.contains(table)).toList();
            if (lasting.isEmpty()) {
              throw new SQLException("clients still write to " + some(differing));
            }
            return Optional.of(
                "The rows of "
                    + node
                    + " differ from those of "
                    + primary
                    + " in "
                    + some(lasting));
          });
    }
  }

  private static List<String> differences(Map<String, String> one, Map<String, String> other) {
    return Stream.concat(one.keySet().stream(), other.keySet().stream())
        .distinct()
        .filter(table -> !Objects.equals(one.get(table), other.get(table)))
        .toList();
  }

  /** A file that a node is still going to archive is no gap. */
  private Optional<String> archive(NodeName primary) throws SQLException {
    var archive =
        new ArchiveAudit(server(primary), script -> shell.run(primary, script, StoredData.LIMIT));
    WalChain chain = archive.switchSegment();
    if (await(() -> chain.missingIn(archive.archived()).isEmpty())) {
      return archive.damage(chain);
    }
    List<String> queued = archive.queued();
    List<String> lost =
        chain.missingIn(archive.archived()).stream()
            .filter(name -> !queued.contains(name))
            .toList();
    if (lost.isEmpty()) {
      throw new SQLException("timed out waiting for the archiver; see the PostgreSQL log");
    }
    return Optional.of("The archive lacks " + some(lost));
  }

  private void awaitReplay(NodeName node, String position) throws SQLException {
    String query =
        "SELECT 1 WHERE NOT pg_is_in_recovery() OR pg_last_wal_replay_lsn() >= '" + position + "'";
    if (!await(() -> !server(node).column(query).isEmpty())) {
      throw new SQLException("timed out waiting for its replay to reach " + position);
    }
  }

  private boolean await(Attempt<Boolean> condition) throws SQLException {
    Moment deadline = world.monotonic().plus(CATCH_UP_LIMIT);
    while (!condition.get()) {
      if (world.monotonic().isAfter(deadline)) {
        return false;
      }
      world.sleep(POLL_INTERVAL);
    }
    return true;
  }

  private StoredData server(NodeName node) throws SQLException {
    return new StoredData(
        addresses.of(node, ServicePorts.POSTGRESQL),
        logins
            .superuser()
            .orElseThrow(() -> new SQLException("the superuser's password is unknown")));
  }

  private void check(Subject subject, NodeName node, Attempt<Optional<String>> damage) {
    try {
      Optional<String> found = acrossRestart(node, damage);
      report(subject, node, Optional.of(found.isEmpty()), found.orElse(""));
    } catch (SQLException | EnvironmentFailed e) {
      report(subject, node, Optional.empty(), String.valueOf(e.getMessage()));
    }
  }

  /**
   * An agent restarts a replica to load the logical slots that it has copied, which ends a check.
   */
  private <T> T acrossRestart(NodeName node, Attempt<T> check) throws SQLException {
    List<String> started = startTime(node);
    try {
      return check.get();
    } catch (SQLException failure) {
      if (startTime(node).equals(started)) {
        throw failure;
      }
      return check.get();
    }
  }

  /** Waits for a server that is being restarted. */
  private List<String> startTime(NodeName node) throws SQLException {
    Moment deadline = world.monotonic().plus(CATCH_UP_LIMIT);
    while (true) {
      try {
        return server(node).column("SELECT pg_postmaster_start_time()::text");
      } catch (SQLException failure) {
        if (world.monotonic().isAfter(deadline) || !isRestart(failure)) {
          throw failure;
        }
        world.sleep(POLL_INTERVAL);
      }
    }
  }

  /** A refused or broken connection, or a server that shuts down or starts. */
  private static boolean isRestart(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("08...|57P0.");
  }

  private void report(Subject subject, NodeName node, Optional<Boolean> intact, String words) {
    recorder.record(
        new Event.IntegrityChecked(
            recorder.nowNs(),
            subject,
            node.value(),
            intact,
            words.strip().replaceAll("\\s+", " ")));
  }

  private static String some(List<String> names) {
    return names.stream().limit(MOST_NAMES).collect(Collectors.joining(", "))
        + (names.size() > MOST_NAMES ? " and " + (names.size() - MOST_NAMES) + " more" : "");
  }
}
