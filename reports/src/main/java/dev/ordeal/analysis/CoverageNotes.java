package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import java.util.List;
import java.util.stream.Stream;

/** The texts of the {@link Event.Note}s in which a run records what it cannot show. */
public final class CoverageNotes {

  private CoverageNotes() {}

  /**
   * A part of the user's system that the run leaves out.
   *
   * @param part a short noun phrase: {@code the virtual address 10.0.0.5}
   */
  public static String notTested(String part) {
    return "not tested: " + part;
  }

  /**
   * A fact about which the run proves nothing, even if its evidence looks complete.
   *
   * @param reason a clause in lower case, without a period
   */
  public static String notObservable(SafetyFact fact, String reason) {
    return fact.title() + " cannot be observed: " + reason;
  }

  /** The evidence with notes that the run itself did not record. */
  public static Evidence added(Evidence evidence, List<String> notes) {
    return notes.isEmpty()
        ? evidence
        : new Evidence(
            evidence.run(),
            Stream.<Event>concat(
                    notes.stream().map(words -> new Event.Note(0, words)),
                    evidence.events().stream())
                .toList());
  }

  public static List<String> untestedParts(Evidence evidence) {
    Stream<String> steps =
        after("skipped `", evidence).stream()
            .map(rest -> "`" + rest.substring(0, rest.indexOf("`: ") + 1));
    Stream<String> faults =
        evidence
            .of(Event.FaultMarked.class)
            .filter(mark -> mark.words().startsWith("skipped: "))
            .map(mark -> "`" + mark.fault() + "`");
    return Stream.concat(
            after(notTested(""), evidence).stream(),
            Stream.concat(steps, faults).distinct().map(step -> "the skipped step " + step))
        .toList();
  }

  /** Why {@code fact} cannot be observed; empty if it can. */
  public static List<String> obstacles(SafetyFact fact, Evidence evidence) {
    return after(notObservable(fact, ""), evidence);
  }

  private static List<String> after(String prefix, Evidence evidence) {
    return evidence
        .of(Event.Note.class)
        .map(Event.Note::words)
        .filter(words -> words.startsWith(prefix))
        .map(words -> words.substring(prefix.length()))
        .distinct()
        .toList();
  }
}
