package dev.ordeal.certificate;

import static java.util.stream.Collectors.joining;

import dev.ordeal.certificate.Certification.Found;
import dev.ordeal.certificate.Certification.Promise;
import dev.ordeal.certificate.Certification.Safety;
import dev.ordeal.certificate.Certification.TrialRecord;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What trials show about lost writes, or about split brain. It is stated next to every result, and
 * changes none.
 *
 * @param outcome FAIL if it happened in any trial; PASS only if every trial shows that it did not
 * @param brief what happened, without figures; it applies only if the outcome is FAIL
 */
public record SafetyFinding(String name, Outcome outcome, String text, String brief) {
  private static final String LOST_WRITES = "lost writes";
  private static final String SPLIT_BRAIN = "split brain";
  private static final String LOSS = "acknowledged writes were lost";
  private static final String DAMAGE = "duplicate rows, rows out of order or rows of failed writes";
  private static final String BRIEF_DAMAGE = "the data was inconsistent";
  private static final String SPLIT = "more than one node acted as the primary";
  private static final String BRIEF_SPLIT = "there was split brain";

  /**
   * Lost writes, then split brain, then degraded service if there was any.
   *
   * @param trials those of {@code certification}, which may have been evaluated since
   */
  public static List<SafetyFinding> of(Certification certification, List<TrialRecord> trials) {
    return ofTrials(trials, certification.promises().stream().map(Promise::name).toList());
  }

  /**
   * The same for any trials, such as those of a shard.
   *
   * @param promised the names of the objective's promises
   */
  public static List<SafetyFinding> ofTrials(List<TrialRecord> trials, List<String> promised) {
    return Stream.concat(
            Stream.of(lostWrites(promised, trials), splitBrain(promised, trials)),
            degradedService(trials).stream())
        .toList();
  }

  /** Empty unless it happened. */
  private static Optional<SafetyFinding> degradedService(List<TrialRecord> trials) {
    DoubleSummaryStatistics seconds =
        trials.stream()
            .flatMap(trial -> trial.safety().flatMap(Safety::degradedSeconds).stream())
            .mapToDouble(each -> each)
            .summaryStatistics();
    String brief = "service was degraded much longer than writes were out";
    return seconds.getCount() == 0
        ? Optional.empty()
        : Optional.of(
            new SafetyFinding(
                "degraded service",
                Outcome.FAIL,
                "%s in %s of %s trials, for up to %s"
                    .formatted(
                        brief,
                        seconds.getCount(),
                        trials.size(),
                        new Figure("", seconds.getMax(), "s").text()),
                brief));
  }

  /**
   * The same for one trial; empty if it has recorded neither.
   *
   * @param promised the names of the objective's promises
   */
  public static List<SafetyFinding> ofTrial(TrialRecord trial, List<String> promised) {
    return trial
        .safety()
        .map(safety -> ofTrial(safety, trial.storyHeld(), promised))
        .orElse(List.of());
  }

  /**
   * The same for one trial.
   *
   * @param storyHeld whether every step was done and the environment settled
   * @param promised the names of the objective's promises
   */
  public static List<SafetyFinding> ofTrial(
      Safety safety, boolean storyHeld, List<String> promised) {
    Found lost = safety.lostWrites();
    boolean isLoss = isLoss(lost);
    String loss = isLoss ? count(Math.round(lost.value().orElse(0))) : "there were " + DAMAGE;
    return List.of(
        single(
            LOST_WRITES,
            state(storyHeld, lost, isLoss || lost.outcome() == Outcome.FAIL),
            loss + permission(promised, Safety.LOST_WRITES),
            isLoss ? LOSS : BRIEF_DAMAGE),
        single(
            SPLIT_BRAIN,
            state(storyHeld, safety.leaders(), isSplit(safety.leaders())),
            SPLIT + permission(promised, Safety.LEADERS),
            BRIEF_SPLIT));
  }

  private static SafetyFinding single(String name, State state, String what, String brief) {
    Cell cell = cell(state, what, "none");
    return new SafetyFinding(name, cell.outcome(), cell.text(), brief);
  }

  /** The findings of something that happened. */
  public static List<SafetyFinding> violations(List<SafetyFinding> findings) {
    return findings.stream().filter(finding -> finding.outcome == Outcome.FAIL).toList();
  }

  /**
   * A headline, followed by what happened: {@code Held, but there was split brain}.
   *
   * @param isGood whether the headline alone reads as a success
   */
  public static String qualified(String headline, boolean isGood, List<SafetyFinding> findings) {
    List<String> happened = violations(findings).stream().map(SafetyFinding::brief).toList();
    return happened.isEmpty()
        ? headline
        : headline + (isGood ? ", but " : "; ") + String.join(" and ", happened);
  }

  /** The outcome whose colour a headline gets: never that of success beside a violation. */
  public static Outcome colour(Outcome outcome, List<SafetyFinding> findings) {
    return violations(findings).isEmpty() ? outcome : outcome.worse(Outcome.INCONCLUSIVE);
  }

  private static String count(long lost) {
    return "%s acknowledged %s lost".formatted(lost, lost == 1 ? "write was" : "writes were");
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
    return found
        .map(each -> state(trial.storyHeld(), each, happened.test(each)))
        .orElse(State.NOT_RECORDED);
  }

  private static State state(boolean storyHeld, Found found, boolean happened) {
    if (happened) {
      return State.HAPPENED;
    }
    return found.outcome() == Outcome.PASS && storyHeld ? State.ABSENT : State.UNKNOWN;
  }

  private static SafetyFinding lostWrites(List<String> promised, List<TrialRecord> trials) {
    List<State> states =
        trials.stream().map(trial -> state(trial, lostIn(trial), SafetyFinding::isLoss)).toList();
    LongSummaryStatistics lost =
        trials.stream()
            .flatMap(trial -> lostIn(trial).stream())
            .mapToLong(found -> Math.round(found.value().orElse(0)))
            .summaryStatistics();
    SafetyFinding finding =
        finding(
            LOST_WRITES,
            states,
            count(lost.getSum()),
            ", up to %s in one".formatted(lost.getMax()) + permission(promised, Safety.LOST_WRITES),
            LOSS);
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
            "%s; %s had %s".formatted(finding.text, damaged, DAMAGE),
            lost.getSum() > 0 ? LOSS : BRIEF_DAMAGE);
  }

  private static SafetyFinding splitBrain(List<String> promised, List<TrialRecord> trials) {
    return finding(
        SPLIT_BRAIN,
        trials.stream()
            .map(trial -> state(trial, leadersIn(trial), SafetyFinding::isSplit))
            .toList(),
        SPLIT,
        permission(promised, Safety.LEADERS),
        BRIEF_SPLIT);
  }

  private static String permission(List<String> promised, String promise) {
    return promised.contains(promise) ? "" : " (the objective does not forbid it)";
  }

  private static SafetyFinding finding(
      String name, List<State> states, String what, String detail, String brief) {
    int all = states.size();
    int happened = Collections.frequency(states, State.HAPPENED);
    int absent = Collections.frequency(states, State.ABSENT);
    int unknown = Collections.frequency(states, State.UNKNOWN);
    int notRecorded = Collections.frequency(states, State.NOT_RECORDED);
    if (notRecorded == all) {
      return new SafetyFinding(name, Outcome.INCONCLUSIVE, "not recorded", brief);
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
    return new SafetyFinding(name, outcome, String.join("; ", parts), brief);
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

  /** The end of a trial's line; empty if it had no lost writes and no split brain. */
  public static String suffix(List<SafetyFinding> safety) {
    return violations(safety).stream().map(each -> "; " + each.text()).collect(joining());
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
