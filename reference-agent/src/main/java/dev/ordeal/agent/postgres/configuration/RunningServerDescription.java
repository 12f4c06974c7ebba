package dev.ordeal.agent.postgres.configuration;

import dev.ordeal.agent.configuration.GeneratedConfiguration;
import dev.ordeal.agent.configuration.GeneratedConfiguration.RunningServer;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.agent.postgres.process.PostgresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a running server's settings to generate a configuration. Uses {@code psql}, which supports
 * all connection options of libpq: environment variables, service and password files, and peer
 * authentication.
 */
public final class RunningServerDescription {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final String PARAMETERS =
      """
      SELECT name || '=' || pg_catalog.current_setting(name) FROM pg_catalog.pg_settings
      WHERE context <> 'internal' AND setting <> '(disabled)'
        AND source IN ('configuration file', 'command line', 'environment variable')
        AND category <> 'Write-Ahead Log / Recovery Target'
        OR name IN ('hba_file', 'ident_file', 'config_file', 'data_directory', 'port', 'cluster_name',
          'listen_addresses', 'wal_level', 'hot_standby', 'max_connections', 'max_wal_senders',
          'max_replication_slots', 'max_worker_processes', 'max_prepared_transactions',
          'max_locks_per_transaction', 'track_commit_timestamp', 'wal_log_hints')
      ORDER BY name\
      """;

  private final Map<String, String> environment;
  private final String dsn;

  /**
   * @param dsn a libpq connection string; empty to use the environment variables
   */
  public RunningServerDescription(String dsn, Map<String, String> environment) {
    this.dsn = dsn;
    this.environment = environment;
  }

  /**
   * @throws PortFailure when the server does not answer or the user is not a superuser
   */
  public RunningServer answer() {
    if (!query("SELECT pg_catalog.current_setting('is_superuser')").equals(List.of("on"))) {
      throw new PortFailure.Refused(
          "the user is not a superuser; connect as one, for example with --dsn user=postgres");
    }
    Map<String, String> parameters = new LinkedHashMap<>();
    for (String line : query(PARAMETERS)) {
      int end = line.indexOf('=');
      if (end > 0) {
        parameters.put(line.substring(0, end), line.substring(end + 1));
      }
    }
    Path data = Path.of(parameters.getOrDefault("data_directory", ""));
    return new RunningServer(
        parameters,
        superuser(),
        programFolder(data),
        lines(data.resolve("pg_hba.conf"), parameters.get("hba_file")),
        lines(data.resolve("pg_ident.conf"), parameters.get("ident_file")));
  }

  private Map<String, String> superuser() {
    Map<String, String> user = new LinkedHashMap<>();
    user.put("username", String.join("", query("SELECT current_user")));
    user.put("password", environment.getOrDefault("PGPASSWORD", GeneratedConfiguration.TO_DO));
    return user;
  }

  private List<String> query(String statement) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "psql",
                "--no-psqlrc",
                "--no-password",
                "--tuples-only",
                "--no-align",
                // A parameter may have several lines.
                "--record-separator-zero"));
    command.add("--command=" + statement);
    command.add("--dbname=" + (dsn.isEmpty() ? "dbname=postgres" : dsn));
    return Pattern.compile("\0")
        .splitAsStream(PostgresTool.runOrFail(command, environment, LIMIT))
        .map(String::strip)
        .filter(row -> !row.isEmpty())
        .toList();
  }

  /** The folder of the postmaster's executable. */
  private static String programFolder(Path data) {
    try {
      String pid = Files.readAllLines(data.resolve("postmaster.pid")).getFirst().strip();
      return ProcessHandle.of(Long.parseLong(pid))
          .flatMap(process -> process.info().command())
          .map(program -> String.valueOf(Path.of(program).getParent()))
          .orElse("");
    } catch (IOException | NumberFormatException e) {
      throw new PortFailure.Refused(
          "could not read postmaster.pid in "
              + data
              + "; run this on the host of the server as its user",
          e);
    }
  }

  /** The effective lines of a file in the data directory; none if the server uses another file. */
  private static List<String> lines(Path own, @Nullable String used) {
    if (!own.toString().equals(used)) {
      return List.of();
    }
    try {
      return Files.readAllLines(own).stream()
          .map(String::strip)
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .toList();
    } catch (IOException e) {
      throw FileFailure.of("read " + own, e);
    }
  }
}
