package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.FaultMarked.Reason;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.SafetyFact;
import java.util.List;
import java.util.stream.Stream;

/** Finds what a run has recorded that it cannot show. */
public final class CoverageNotes {
  /** The key among the versions of a run whose data was not in memory. */
  public static final String STORAGE = "storage";

  /** The entry among the versions of a run that describes its {@code data}. */
  public static final String DATA = "data";

  private CoverageNotes() {}

  public static List<String> untestedParts(Evidence evidence) {
    Stream<String> parts =
        evidence
            .noted(NotedFact.class)
            .flatMap(fact ->
                switch (fact) {
                  case NotedFact.NotTested(String part) -> Stream.of(part);
                  case NotedFact.LongQueriesEnded ended -> Stream.of(ended.untested().part());
                  default -> Stream.<String>empty();
                });
    Stream<String> steps =
        evidence.noted(NotedFact.StepSkipped.class).map(NotedFact.StepSkipped::step);
    Stream<String> faults =
        evidence
            .of(Event.FaultMarked.class)
            .filter(mark -> mark.has(Reason.SKIPPED))
            .map(Event.FaultMarked::fault);
    return Stream.concat(
            parts, Stream.concat(steps, faults).map("the skipped step `%s`"::formatted))
        .distinct()
        .toList();
  }

  /** Why {@code fact} cannot be observed; empty if it can. */
  public static List<String> obstacles(SafetyFact fact, Evidence evidence) {
    return evidence
        .noted(NotedFact.NotObservable.class)
        .filter(each -> each.fact() == fact)
        .map(NotedFact.NotObservable::reason)
        .distinct()
        .toList();
  }
}
