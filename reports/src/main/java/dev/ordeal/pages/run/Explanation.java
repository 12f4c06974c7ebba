package dev.ordeal.pages.run;

import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.Overload;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Judge;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.promises.Promises;
import dev.ordeal.world.DurationText;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The result of a run in plain English, from its verdicts and the phases of its outage.
 *
 * @param headline {@code Held}, {@code Broken, as expected}
 * @param why one or two sentences
 * @param cause the verdict that {@code why} is about; empty if every promise held
 */
record Explanation(Outcome outcome, String headline, String why, Optional<Verdict> cause) {
  static final String SERVICE = "service-restored";

  /** Shorter ones also occur without a fault. */
  private static final long LEAST_OUTAGE_NS = 100_000_000;

  private static final int LONGEST_SENTENCE = 260;

  /** So many further promises are explained; the page lists all of them further down. */
  private static final int MOST_OTHERS = 3;

  static Explanation of(
      List<Verdict> verdicts, Expected expected, Optional<ShownOutage> outage, PhaseText phases) {
    Optional<String> writes =
        service(verdicts)
            .filter(_ -> verdicts.stream().noneMatch(each -> each.promise().equals("writes-out")))
            .map(service -> " " + firstSentence(service.words()))
            .or(() -> outage.map(found -> ofOutage(found, phases)));
    Outcome outcome = Judge.overall(verdicts);
    List<Verdict> causes =
        verdicts.stream()
            .filter(verdict -> outcome != Outcome.PASS && verdict.outcome() == outcome)
            .sorted(
                Comparator.comparing((Verdict verdict) -> !expected.isSurprise(verdict))
                    .thenComparing(Promises.worstFirst()))
            .toList();
    return new Explanation(
        outcome,
        headline(outcome, verdicts, expected),
        why(outcome, causes, verdicts.size(), writes),
        causes.stream().findFirst());
  }

  /** The verdict on the recovery of service, if it was promised and is conclusive. */
  static Optional<Verdict> service(List<Verdict> verdicts) {
    return verdicts.stream()
        .filter(each -> each.promise().equals(SERVICE) && each.outcome() != Outcome.INCONCLUSIVE)
        .findFirst();
  }

  private static String headline(Outcome outcome, List<Verdict> verdicts, Expected expected) {
    String word =
        outcome.text().substring(0, 1).toUpperCase(Locale.ROOT) + outcome.text().substring(1);
    boolean surprising = verdicts.stream().anyMatch(expected::isSurprise);
    if (outcome == Outcome.PASS) {
      return surprising ? word + ", against expectation" : word;
    }
    return surprising ? word : word + ", as expected";
  }

  private static String why(
      Outcome outcome, List<Verdict> causes, int judged, Optional<String> writes) {
    return switch (outcome) {
      case PASS -> held(judged, "") + writes.orElse("");
      case FAIL -> {
        Verdict cause = causes.getFirst();
        String why =
            cause.promise().equals("writes-out") && writes.isPresent()
                ? writes.get().strip() + " Promised: %s.".formatted(cause.bound())
                : firstSentence(cause.words());
        yield why + others("Also broken: ", causes, Explanation::describe);
      }
      case INCONCLUSIVE ->
          causes.isEmpty()
              ? "No promise was judged."
              : unknown(causes.getFirst())
                  + firstSentence(causes.getFirst().words())
                  + others("Also inconclusive: ", causes, Verdict::promise)
                  + (causes.size() < judged ? " " + held(judged - causes.size(), "other ") : "");
    };
  }

  private static String held(int count, String which) {
    return switch (count) {
      case 1 -> "The %spromise held.".formatted(which);
      case 2 -> "Both %spromises held.".formatted(which);
      default -> "All %d %spromises held.".formatted(count, which);
    };
  }

  /** Names what may have happened. */
  private static String unknown(Verdict verdict) {
    if (verdict.words().startsWith(Overload.EXCUSE)) {
      return "The bound of %s was exceeded. ".formatted(verdict.promise());
    }
    String broken = Promises.broken(verdict.promise());
    return broken.isEmpty()
        ? "It is unknown whether %s held. ".formatted(verdict.promise())
        : "It cannot be ruled out that %s. ".formatted(broken);
  }

  private static String others(
      String beginning, List<Verdict> causes, Function<Verdict, String> text) {
    int more = causes.size() - 1 - MOST_OTHERS;
    return causes.size() < 2
        ? ""
        : causes.stream()
            .skip(1)
            .limit(MOST_OTHERS)
            .map(text)
            .collect(
                Collectors.joining(
                    "; ", " " + beginning, more > 0 ? "; and %d more.".formatted(more) : "."));
  }

  /** What a broken promise means, with its name, which readers look for in the scenario. */
  private static String describe(Verdict verdict) {
    String broken = Promises.broken(verdict.promise());
    return broken.isEmpty() ? verdict.promise() : "%s (%s)".formatted(broken, verdict.promise());
  }

  private static String ofOutage(ShownOutage outage, PhaseText phases) {
    if (outage.lengthNs() == 0) {
      return " Writes were not interrupted.";
    }
    if (!outage.length().isLowerBound() && outage.lengthNs() < LEAST_OUTAGE_NS) {
      return " Clients could write throughout, with gaps of at most %s."
          .formatted(DurationText.of(outage.lengthNs()));
    }
    return " Clients could not write for %s.".formatted(outage.text())
        + longestPhase(outage.span(), phases).orElse("");
  }

  /** What took most of the outage; empty if its phases are unknown. */
  private static Optional<String> longestPhase(Outage outage, PhaseText phases) {
    return outage.phases().stream()
        .filter(Outage.Part::known)
        .max(Comparator.comparingLong(part -> part.toNs() - part.fromNs()))
        .filter(part -> (part.toNs() - part.fromNs()) * 2 >= outage.lengthNs())
        .map(part ->
            " Most of that time (%s) was spent waiting until %s."
                .formatted(DurationText.of(part.toNs() - part.fromNs()), phases.end(part.name())));
  }

  /** The first sentence, or its beginning if it is long; the page has all of it further down. */
  private static String firstSentence(String text) {
    int end = text.indexOf(". ");
    String sentence = end < 0 ? text : text.substring(0, end + 1);
    if (sentence.length() <= LONGEST_SENTENCE) {
      return sentence;
    }
    int space = sentence.lastIndexOf(' ', LONGEST_SENTENCE);
    return sentence.substring(0, space > 0 ? space : LONGEST_SENTENCE) + "…";
  }
}
