package dev.ordeal.certificate;

import dev.ordeal.certificate.Certification.Found;
import dev.ordeal.certificate.Certification.Safety;
import dev.ordeal.certificate.Certification.TrialRecord;
import dev.ordeal.checks.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What all trials say of lost writes, or of split brain. It is stated next to every result, and
 * changes none.
 *
 * @param outcome FAIL if it happened in any trial; PASS only if every trial shows that it did not
 */
public record SafetyFinding(String name, Outcome outcome, String text) {
  /**
   * Lost writes, then split brain.
   *
   * @param trials those of {@code certification}, which may have been evaluated since
   */
  public static List<SafetyFinding> of(Certification certification, List<TrialRecord> trials) {
    return List.of(lostWrites(certification, trials), splitBrain(certification, trials));
  }

  public static List<SafetyFinding> of(Certification certification) {
    return of(certification, certification.trials());
  }

  private enum State {
    HAPPENED,
    ABSENT,
    UNKNOWN,
    NOT_RECORDED
  }

  /** Trials of older releases have a verdict only if their objective asked for it. */
  private static Optional<Found> lostIn(TrialRecord trial) {
    return trial.safety().map(Safety::lostWrites).or(() -> promised(trial, Safety.LOST_WRITES));
  }

  private static Optional<Found> leadersIn(TrialRecord trial) {
    return trial.safety().map(Safety::leaders).or(() -> promised(trial, Safety.LEADERS));
  }

  private static Optional<Found> promised(TrialRecord trial, String promise) {
    return Optional.ofNullable(trial.promises().get(promise));
  }

  private static boolean isLoss(Found lost) {
    return lost.value().orElse(0) > 0;
  }

  private static boolean isSplit(Found leaders) {
    return leaders.outcome() == Outcome.FAIL || leaders.value().orElse(0) > 1;
  }

  private static State state(TrialRecord trial, Optional<Found> found, Predicate<Found> happened) {
    if (found.isEmpty()) {
      return State.NOT_RECORDED;
    }
    if (happened.test(found.get())) {
      return State.HAPPENED;
    }
    return found.get().outcome() == Outcome.PASS && trial.storyHeld()
        ? State.ABSENT
        : State.UNKNOWN;
  }

  private static SafetyFinding lostWrites(Certification certification, List<TrialRecord> trials) {
    List<State> states =
        trials.stream().map(trial -> state(trial, lostIn(trial), SafetyFinding::isLoss)).toList();
    LongSummaryStatistics lost =
        trials.stream()
            .flatMap(trial -> lostIn(trial).stream())
            .mapToLong(found -> Math.round(found.value().orElse(0)))
            .summaryStatistics();
    SafetyFinding finding =
        finding(
            "lost writes",
            states,
            "%s acknowledged %s lost"
                .formatted(lost.getSum(), lost.getSum() == 1 ? "write was" : "writes were"),
            ", up to %s in one".formatted(lost.getMax())
                + permission(certification, Safety.LOST_WRITES));
    long damaged =
        trials.stream()
            .flatMap(trial -> trial.safety().stream())
            .map(Safety::lostWrites)
            .filter(found -> found.outcome() == Outcome.FAIL && !isLoss(found))
            .count();
    return damaged == 0
        ? finding
        : new SafetyFinding(
            finding.name,
            Outcome.FAIL,
            "%s; %s had duplicate rows, rows out of order or rows of failed writes"
                .formatted(finding.text, damaged));
  }

  private static SafetyFinding splitBrain(Certification certification, List<TrialRecord> trials) {
    return finding(
        "split brain",
        trials.stream()
            .map(trial -> state(trial, leadersIn(trial), SafetyFinding::isSplit))
            .toList(),
        "more than one node acted as the primary",
        permission(certification, Safety.LEADERS));
  }

  private static String permission(Certification certification, String promise) {
    return certification.promises().stream().anyMatch(each -> each.name().equals(promise))
        ? ""
        : " (the objective does not forbid it)";
  }

  private static SafetyFinding finding(
      String name, List<State> states, String what, String detail) {
    int all = states.size();
    int happened = Collections.frequency(states, State.HAPPENED);
    int absent = Collections.frequency(states, State.ABSENT);
    int unknown = Collections.frequency(states, State.UNKNOWN);
    int notRecorded = Collections.frequency(states, State.NOT_RECORDED);
    if (notRecorded == all) {
      return new SafetyFinding(name, Outcome.INCONCLUSIVE, "not recorded");
    }
    List<String> parts = new ArrayList<>();
    if (happened > 0) {
      parts.add("%s in %s of %s trials%s".formatted(what, happened, all, detail));
    }
    if (unknown > 0) {
      parts.add("unknown in %s of %s trials".formatted(unknown, all));
    }
    if (notRecorded > 0) {
      parts.add("not recorded in %s of %s trials".formatted(notRecorded, all));
    }
    if (happened == 0 && absent > 0) {
      parts.add((absent == all ? "none in %s trials" : "none in the other %s").formatted(absent));
    }
    Outcome outcome =
        happened > 0 ? Outcome.FAIL : absent == all ? Outcome.PASS : Outcome.INCONCLUSIVE;
    return new SafetyFinding(name, outcome, String.join("; ", parts));
  }

  /** The lost writes of one trial, for its row in a table. */
  static Cell lostWritesOf(TrialRecord trial) {
    Optional<Found> lost = lostIn(trial);
    return cell(
        state(trial, lost, SafetyFinding::isLoss),
        lost.map(found -> CertificateText.value(found.value(), "1")).orElse(""),
        "0");
  }

  static Cell splitBrainOf(TrialRecord trial) {
    return cell(state(trial, leadersIn(trial), SafetyFinding::isSplit), "yes", "no");
  }

  /** A finding in one trial. */
  record Cell(Outcome outcome, String text) {}

  private static Cell cell(State state, String happened, String absent) {
    return switch (state) {
      case HAPPENED -> new Cell(Outcome.FAIL, happened);
      case ABSENT -> new Cell(Outcome.PASS, absent);
      case UNKNOWN -> new Cell(Outcome.INCONCLUSIVE, "unknown");
      case NOT_RECORDED -> new Cell(Outcome.INCONCLUSIVE, "not recorded");
    };
  }
}
