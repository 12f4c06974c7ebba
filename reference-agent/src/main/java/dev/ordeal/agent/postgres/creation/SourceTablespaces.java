package dev.ordeal.agent.postgres.creation;

import dev.ordeal.agent.configuration.ConnectionStrings;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.postgres.process.PostgresTool;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds where pg_basebackup will write tablespaces. It links them last, and leaves them behind when
 * it is canceled, so that every further attempt would fail.
 */
final class SourceTablespaces {
  private static final Logger LOG = LoggerFactory.getLogger(SourceTablespaces.class);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);
  private static final String VERSION_DIRECTORIES =
      "SELECT format('%s/PG_%s_%s', pg_tablespace_location(oid),"
          + " current_setting('server_version_num')::int / 10000, catalog_version_no)"
          + " FROM pg_tablespace, pg_control_system()"
          + " WHERE pg_tablespace_location(oid) LIKE '/%'";

  private SourceTablespaces() {}

  /**
   * The version directories of the source that do not exist on this machine. None if the source
   * does not tell: a copy needs no login to a database.
   *
   * @param source the connection parameters of the copy
   */
  static List<Path> absentHere(ServerSettings settings, SortedMap<String, String> source) {
    ServerSettings.User user = settings.logins().rewind();
    SortedMap<String, String> options = new TreeMap<>(source);
    options.putAll(user.connection());
    options.put("user", user.name());
    options.put("options", "-csearch_path=pg_catalog");
    try {
      return PostgresTool.runOrFail(
              settings.command(
                  "psql",
                  "-XAtw",
                  "--dbname=" + ConnectionStrings.text(options),
                  "--command=" + VERSION_DIRECTORIES),
              ReplicaCreation.passwordOf(user),
              ANSWER_LIMIT)
          .lines()
          .filter(line -> line.startsWith("/"))
          .map(Path::of)
          .filter(Files::notExists)
          .toList();
    } catch (PortFailure e) {
      LOG.info("could not list the tablespaces of the source: {}", e.getMessage());
      return List.of();
    }
  }
}
