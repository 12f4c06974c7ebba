package dev.ordeal.agent.postgres.configuration;

import dev.ordeal.agent.configuration.ServerParameters;
import dev.ordeal.agent.json.Coercion;
import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.postgres.connection.LocalSession;
import dev.ordeal.agent.postgres.storage.ControlData;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds parameters that pause a standby's replay because they are smaller than on its primary; only
 * a restart with larger values resumes it (PostgreSQL documentation, 26.4.3, Hot Standby,
 * Administrator's Overview).
 */
public final class StandbyParameters {
  private static final String SQL =
      "SELECT json_object_agg(name, setting) FROM pg_settings WHERE name LIKE 'max\\_%'";

  private StandbyParameters() {}

  /** The parameters of the running server that are smaller than its WAL requires. */
  public static SortedSet<String> tooSmall(LocalSession session, ControlData control)
      throws SQLException {
    return tooSmall(session.text(SQL), control.lines());
  }

  /**
   * @param settings name → value, as one JSON object
   * @param controlData output of pg_controldata by label; a replica stores the primary's values
   *     from the WAL there before it checks its own
   */
  static SortedSet<String> tooSmall(String settings, Map<String, String> controlData) {
    var values = new LinkedHashMap<String, String>();
    Coercion.map(Json.value(settings))
        .forEach((name, value) -> values.put(name, Coercion.text(value)));
    var running = new ServerParameters.CommandLine(values, new TreeSet<>());
    return ServerParameters.ofReplica(running, controlData).raised();
  }
}
