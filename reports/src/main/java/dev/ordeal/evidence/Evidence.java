package dev.ordeal.evidence;

import dev.ordeal.names.Internal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The description and events of a run, the only input of checks. Events are in the order in which
 * they were recorded.
 */
public final class Evidence {
  private final RunDescription run;
  private final List<Event> events;
  private final RunLogs logs;

  /**
   * Cached, since checks read one kind after another, and each kind is a small part of all events.
   */
  private @Nullable Map<Class<?>, List<Event>> byKind;

  public Evidence(RunDescription run, List<Event> events) {
    this(run, events, RunLogs.NONE);
  }

  Evidence(RunDescription run, List<Event> events, RunLogs logs) {
    this.logs = logs;
    this.run = run;
    this.events = List.copyOf(events);
  }

  public RunDescription run() {
    return run;
  }

  /** Logs explain verdicts, and never decide them. */
  @Internal
  public RunLogs logs() {
    return logs;
  }

  public List<Event> events() {
    return events;
  }

  private synchronized Map<Class<?>, List<Event>> byKind() {
    Map<Class<?>, List<Event>> known = byKind;
    if (known == null) {
      known = new HashMap<>();
      for (Event event : events) {
        known.computeIfAbsent(event.getClass(), _ -> new ArrayList<>()).add(event);
      }
      byKind = known;
    }
    return known;
  }

  /** The events of one kind, one of the records of {@link Event}, in order. */
  public <T extends Event> Stream<T> of(Class<T> kind) {
    return byKind().getOrDefault(kind, List.of()).stream().map(kind::cast);
  }
}
