package dev.ordeal.environment;

import dev.ordeal.yaml.Position;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Work that is repeated beside the judged clients.
 *
 * @param kind its key in the scenario language
 * @param settings the variables for {@code docker/postgres/background-work}
 */
public record BackgroundJob(Position position, String kind, Map<String, String> settings) {
  public BackgroundJob {
    settings = new TreeMap<>(settings);
  }

  /**
   * What a job has done.
   *
   * @param count transactions for pgbench, otherwise repetitions
   */
  public record Summary(String kind, long count, List<String> failures) {}

  /** Jobs that have been started. */
  public interface Running {
    /** Ends them; to be called once. */
    List<Summary> stop();

    /** Tries again each job whose last attempt failed, and describes those that fail even now. */
    default List<String> stillFailing() {
      return List.of();
    }

    /** Ends only the queries that hold up replay on the standbys; false if there are none. */
    default boolean stopLongQueries() {
      return false;
    }
  }
}
