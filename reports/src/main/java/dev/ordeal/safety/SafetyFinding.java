package dev.ordeal.safety;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checks.Outcome;
import java.util.List;

/**
 * What runs show about a safety fact, or a condition that limits what they show. It is stated next
 * to every result, and changes none.
 *
 * @param outcome FAIL for a violation in any run; PASS only if every run shows that there was none
 * @param brief for a headline: what happened if the outcome is FAIL, otherwise what is unknown;
 *     empty if there is nothing to add
 */
public record SafetyFinding(String name, Outcome outcome, String text, String brief) {

  public static final String OUTAGE = "time without writes";
  public static final String LOST_WRITES = "lost writes";
  public static final String SPLIT_BRAIN = "split brain";
  public static final String DEGRADED = "degraded service";
  public static final String NOT_TESTED = "not tested";
  public static final String OVERLOAD = "overload";

  /** The names of the safety facts, in the order in which they are shown. */
  public static final List<String> FACTS = List.of(OUTAGE, LOST_WRITES, SPLIT_BRAIN);

  /** The facts, then the conditions. */
  public static List<SafetyFinding> ofRuns(List<RunSafety> runs) {
    return switch (runs.size()) {
      case 0 -> List.of();
      case 1 -> runs.getFirst().findings();
      default -> SafetyText.ofRuns(runs);
    };
  }

  /** The findings of something that happened. */
  public static List<SafetyFinding> violations(List<SafetyFinding> findings) {
    return findings.stream().filter(finding -> finding.outcome == Outcome.FAIL).toList();
  }

  /** The findings that keep a result from being green: violations, and unobserved facts. */
  public static List<SafetyFinding> caveats(List<SafetyFinding> findings) {
    return findings.stream().filter(finding -> !finding.brief.isEmpty()).toList();
  }

  /**
   * A headline, followed by what happened, or else by what is unknown: {@code Held, but there was
   * split brain}.
   *
   * @param isGood whether the headline alone reads as a success
   */
  public static String qualified(String headline, boolean isGood, List<SafetyFinding> findings) {
    List<String> happened = violations(findings).stream().map(SafetyFinding::brief).toList();
    List<String> unknown = caveats(findings).stream().map(SafetyFinding::brief).toList();
    if (isGood && happened.isEmpty() && !unknown.isEmpty()) {
      return headline + ", but it is unknown " + String.join(" and ", unknown);
    }
    return happened.isEmpty()
        ? headline
        : headline + (isGood ? ", but " : "; ") + String.join(" and ", happened);
  }

  /** The outcome whose colour a headline gets: never that of success beside a caveat. */
  public static Outcome colour(Outcome outcome, List<SafetyFinding> findings) {
    return caveats(findings).isEmpty() ? outcome : outcome.worse(Outcome.INCONCLUSIVE);
  }

  /** The end of a trial's line; empty without a caveat or an overload. */
  public static String suffix(List<SafetyFinding> safety) {
    return caveats(safety).stream()
            .map(each ->
                each.outcome == Outcome.FAIL ? "; " + each.text : "; it is unknown " + each.brief)
            .collect(joining())
        + (safety.stream().anyMatch(each -> each.name.equals(OVERLOAD))
            ? "; the machine was overloaded"
            : "");
  }

  /** Whether it is highlighted. Every run leaves something untested, so that is no warning. */
  public boolean isWarning() {
    return outcome != Outcome.PASS && !name.equals(NOT_TESTED);
  }

  /** {@code lost writes: none}. */
  public String line() {
    return name + ": " + text;
  }
}
