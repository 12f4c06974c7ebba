package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The texts of the {@link Event.Note}s in which a run records what it cannot show. */
public final class CoverageNotes {

  /** Evidence of older releases has the second form. */
  private static final Pattern SKIPPED = Pattern.compile("(?s)(?:skipped|left out) (`.*?`): ");

  /** The key among the versions of a run whose data was not in memory. */
  public static final String STORAGE = "storage";

  /** The entry among the versions of a run that describes its {@code data}. */
  public static final String DATA = "data";

  private static final String UNMASKED = "a secret could not be masked, and remains in ";

  private CoverageNotes() {}

  /** A step that the scenario allows to be skipped. */
  public static String skipped(String step, String reason) {
    return "skipped `%s`: %s".formatted(step, reason);
  }

  /** The quoted step of a {@link #skipped} note; empty for any other note. */
  public static Optional<String> skippedStep(Event.Note note) {
    return Optional.of(SKIPPED.matcher(note.words()))
        .filter(Matcher::lookingAt)
        .map(found -> found.group(1));
  }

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

  /** A known secret that remains in these parts of the run. */
  public static String unmaskedSecret(Collection<String> places) {
    return UNMASKED + String.join(", ", places) + "; review the run before publishing it";
  }

  public static boolean isUnmaskedSecret(Event.Note note) {
    return note.words().startsWith(UNMASKED);
  }

  /** The evidence with notes that the run itself did not record. */
  public static Evidence added(Evidence evidence, List<String> notes) {
    return notes.isEmpty()
        ? evidence
        : evidence.after(notes.stream().map(words -> new Event.Note(0, words)).toList());
  }

  public static List<String> untestedParts(Evidence evidence) {
    Stream<String> steps =
        evidence.of(Event.Note.class).flatMap(note -> skippedStep(note).stream());
    Stream<String> faults =
        evidence
            .of(Event.FaultMarked.class)
            .filter(mark -> mark.words().matches("(?s)(skipped|left out): .*"))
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
