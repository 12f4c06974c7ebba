package dev.ordeal.evidence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The description and events of a run, the only input of checks. Events are in the order in which
 * they were recorded.
 */
public final class Evidence {
  private final RunDescription run;
  private final List<Event> events;
  private final RunLogs logs;

  /** Checks read one kind after another, and each kind is a small part of all events. */
  private final Map<Class<?>, List<Event>> byKind;

  private final Map<Object, Object> derived = new HashMap<>();

  public Evidence(RunDescription run, List<Event> events) {
    this.run = run;
    this.events = List.copyOf(events);
    logs = RunLogs.NONE;
    byKind = new HashMap<>();
    events.forEach(
        event -> byKind.computeIfAbsent(event.getClass(), _ -> new ArrayList<>()).add(event));
  }

  Evidence(RunDescription run, PackedEvents packed, RunLogs logs) {
    this.run = run;
    this.logs = logs;
    events = packed.all();
    byKind = packed.byKind();
  }

  public RunDescription run() {
    return run;
  }

  /** Logs explain verdicts, and never decide them. */
  public RunLogs logs() {
    return logs;
  }

  public List<Event> events() {
    return events;
  }

  /** The events of one kind, one of the records of {@link Event}, in order. */
  public <T extends Event> Stream<T> of(Class<T> kind) {
    return list(kind).stream();
  }

  /** The same as a list, for {@link Views}. */
  public <T extends Event> List<T> list(Class<T> kind) {
    return Views.map(byKind.getOrDefault(kind, List.of()), kind::cast);
  }

  /** The facts of one kind that the notes state, in order. */
  public <T extends NotedFact> Stream<T> noted(Class<T> kind) {
    return of(Event.Note.class)
        .flatMap(note -> note.fact().stream())
        .filter(kind::isInstance)
        .map(kind::cast);
  }

  /** The same evidence with {@code first} before its events. */
  public Evidence after(List<? extends Event> first) {
    var packed = new PackedEvents();
    Views.concat(first, events).forEach(packed::add);
    return new Evidence(run, packed, logs);
  }

  /**
   * The result of {@code analysis}, which is computed only once; pass the same constant each time.
   */
  @SuppressWarnings("unchecked")
  public synchronized <T> T once(Function<Evidence, T> analysis) {
    T known = (T) derived.get(analysis);
    if (known == null) {
      known = analysis.apply(this);
      derived.put(analysis, known);
    }
    return known;
  }

  public boolean hasNoted(NotedFact fact) {
    return noted(NotedFact.class).anyMatch(fact::equals);
  }
}
