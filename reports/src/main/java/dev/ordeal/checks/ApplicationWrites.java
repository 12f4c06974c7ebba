package dev.ordeal.checks;

import dev.ordeal.analysis.LostWrites;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.NotedFact;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Holds if the read-back of the user's application shows that between {@code atLeast} and {@code
 * atMost} of its calls were lost, or were stored more than once.
 *
 * <p>Inconclusive if the read-back failed, or fewer than 100 calls succeeded.
 */
public record ApplicationWrites(Kind kind, long atLeast, long atMost) implements Check {
  private static final int LEAST_CALLS = 100;

  /** What is counted. */
  public enum Kind {
    /** The call succeeded, and its number is missing. */
    LOST,
    /** The number of a call is there more than once, whatever the call reported. */
    DUPLICATED;

    public String promise() {
      return "application-writes-" + word();
    }

    private String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public ApplicationWrites {
    PromiseBounds.range(kind.promise(), atLeast, atMost);
  }

  @Override
  public String promise() {
    return kind.promise();
  }

  @Override
  public String bound() {
    return CheckText.between(atLeast, atMost);
  }

  @Override
  public Verdict judge(Run run) {
    return judge(run, false);
  }

  Verdict judge(Run run, boolean onlySynchronous) {
    var findings = new Findings(this, run);
    List<Event.ApplicationCall> calls = run.evidence().list(Event.ApplicationCall.class);
    findings.needAtLeast(
        LEAST_CALLS,
        calls.stream().filter(call -> call.error().isEmpty()).count(),
        "calls of the application succeeded");
    Optional<Event.ApplicationRows> rows =
        run.evidence().of(Event.ApplicationRows.class).findFirst();
    if (rows.isEmpty()) {
      findings.gap(
          "The application's writes were not read back"
              + run.evidence()
                  .noted(NotedFact.ReadBackFailed.class)
                  .findFirst()
                  .map(failure -> ": " + failure.reason())
                  .orElse(""));
      return findings.verdict("");
    }
    Set<Long> twice = new HashSet<>(rows.get().twice());
    var loss = CountedLoss.of(LostWrites.ofApplication(run), run.evidence(), onlySynchronous);
    loss.needModes(findings);
    List<Event.ApplicationCall> found =
        (kind == Kind.DUPLICATED
                ? calls.stream().filter(call -> twice.contains(call.number()))
                : loss.counted().stream())
            .sorted(Comparator.comparingLong(Event.ApplicationCall::number))
            .toList();
    findings.harm("application writes " + kind.word(), found.size(), "1");
    String sentence =
        "The writes of %d of the application's %d calls were %s"
            .formatted(found.size(), calls.size(), kind.word());
    if (found.size() > atMost) {
      findings.violation(
          sentence + "; the first is number " + found.getFirst().number(),
          List.of(),
          found.getFirst().scheduledNs(),
          found.getLast().atNs());
    } else if (found.size() < atLeast) {
      findings.violation(sentence + "; the scenario expects at least " + atLeast);
    }
    return findings.verdict(loss.held(sentence));
  }

  /**
   * False for an application in a test that has no read-back, which shows only when it is asked.
   */
  public static boolean wasReadBackTried(Evidence evidence) {
    return evidence.of(Event.ApplicationRows.class).findAny().isPresent()
        || evidence.noted(NotedFact.ReadBackFailed.class).findAny().isPresent();
  }
}
