package dev.ordeal.environment.running;

import dev.ordeal.evidence.Event;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Reads the alerts of a Prometheus. */
public interface Alerts extends AutoCloseable {
  /**
   * @param labels those that tell it from other alerts of its rule
   */
  record Alert(String name, String labels) {}

  /** The fields are those of {@link Event.AlertRuleRead}. */
  record AlertingRule(
      String name, double forSeconds, Optional<String> error, List<String> absentMetrics) {}

  /** The alerts that are pending or firing. */
  SequencedMap<Alert, Event.AlertChanged.State> active() throws IOException;

  List<AlertingRule> rules() throws IOException;

  /** Writes the log and the rules of a Prometheus that Ordeal has started into {@code folder}. */
  default void collectLogs(Path folder) {}

  /** Removes such a Prometheus. */
  @Override
  default void close() {}
}
