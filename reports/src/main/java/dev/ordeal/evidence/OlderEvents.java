package dev.ordeal.evidence;

import static java.util.Objects.requireNonNull;

import dev.ordeal.evidence.Event.FaultMarked.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds the typed fields to events of releases that stated those facts only in words. No other code
 * interprets the text of an event. The texts here are those of stored runs, and must not follow a
 * change of wording.
 */
final class OlderEvents {
  private static final Map<String, SafetyFact> FACTS =
      Map.of(
          "time without writes", SafetyFact.TIME_WITHOUT_WRITES,
          "lost writes", SafetyFact.LOST_WRITES,
          "two primaries", SafetyFact.TWO_PRIMARIES);

  /** The first that matches applies. */
  private static final List<Sentence<NotedFact>> NOTES =
      List.of(
          new Sentence<>(
              "not tested: long queries after the last step",
              _ -> new NotedFact.LongQueriesEnded()),
          new Sentence<>("not tested: (.*)", m -> new NotedFact.NotTested(m.group(1))),
          new Sentence<>(
              "(" + String.join("|", FACTS.keySet()) + ") cannot be observed: (.*)",
              m -> new NotedFact.NotObservable(requireNonNull(FACTS.get(m.group(1))), m.group(2))),
          new Sentence<>(
              "not modeled \\(([a-z-]+)\\): (.+)",
              m -> new NotedFact.NotModeled(m.group(1), m.group(2))),
          new Sentence<>(
              "(?:skipped|left out) `(.*?)`: (.*)",
              m -> new NotedFact.StepSkipped(m.group(1), m.group(2))),
          new Sentence<>(
              "(\\S+) restores WAL from an archive instead of streaming it",
              m -> new NotedFact.ArchiveFed(m.group(1))),
          new Sentence<>(
              "undid the commands that were still in force", _ -> new NotedFact.CommandsUndone()),
          new Sentence<>(
              "the application's read-back failed: (.*)",
              m -> new NotedFact.ReadBackFailed(m.group(1))),
          new Sentence<>(
              "a secret could not be masked, and remains in (.*); review the run .*",
              m -> new NotedFact.SecretUnmasked(List.of(m.group(1).split(", ")))));

  private static final List<Sentence<Reason>> HEALINGS =
      List.of(
          new Sentence<>("(skipped|left out): .*", _ -> Reason.SKIPPED),
          new Sentence<>("undone", _ -> Reason.UNDONE),
          new Sentence<>("nothing to heal", _ -> Reason.NOTHING_TO_HEAL));

  private static final List<Sentence<Reason>> FAILURES =
      List.of(
          new Sentence<>("[45]\\d\\d( .*)?", _ -> Reason.REFUSED),
          new Sentence<>(".* is not on a volume.*", _ -> Reason.NO_VOLUME));

  private static final List<Sentence<Integer>> ATTEMPTS =
      List.of(
          new Sentence<>(
              "connection number (\\d{1,9}) of one address",
              m -> Integer.parseInt(m.group(1)) - 1));

  private OlderEvents() {}

  static Event upgraded(Event event, RunDescription run) {
    return switch (event) {
      case Event.Note e when e.fact().isEmpty() ->
          new Event.Note(e.atNs(), e.words(), meaning(e.words(), NOTES));
      case Event.StepStarted e when e.verb().isEmpty() ->
          new Event.StepStarted(e.atNs(), e.index(), e.text(), e.text().split("[ :]", 2)[0]);
      case Event.StepEnded e when !e.done() && e.nodes().isEmpty() -> {
        List<String> words = List.of(e.words().split("[^\\w-]+"));
        yield e.with(e.words(), Optional.of(run.nodes().stream().filter(words::contains).toList()));
      }
      case Event.FaultMarked e when e.reason().isEmpty() ->
          e.with(e.words(), meaning(e.words(), reasons(e.mark())));
      case Event.ConnectionTest e when e.beyondLimit().isEmpty() ->
          e.with(e.words(), meaning(e.attempt(), ATTEMPTS));
      default -> event;
    };
  }

  private static List<Sentence<Reason>> reasons(FaultMark mark) {
    return switch (mark) {
      case HEALED -> HEALINGS;
      case FAILED -> FAILURES;
      case ASKED, APPLIED, SEEN_TO_BITE -> List.of();
    };
  }

  private static <T> Optional<T> meaning(String words, List<Sentence<T>> sentences) {
    return sentences.stream().flatMap(sentence -> sentence.read(words).stream()).findFirst();
  }

  private record Sentence<T>(Pattern pattern, Function<Matcher, T> meaning) {
    Sentence(String pattern, Function<Matcher, T> meaning) {
      this(Pattern.compile(pattern, Pattern.DOTALL), meaning);
    }

    Optional<T> read(String words) {
      return Optional.of(pattern.matcher(words)).filter(Matcher::matches).map(meaning);
    }
  }
}
