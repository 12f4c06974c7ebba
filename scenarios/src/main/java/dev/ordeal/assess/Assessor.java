package dev.ordeal.assess;

import dev.ordeal.assess.advice.Finding;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.ClusterFeatures;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.FailureScenarios;
import dev.ordeal.assess.failures.Forecast;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.Patch;
import dev.ordeal.assess.input.PatchedCopy;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.assess.input.Subject;
import dev.ordeal.assess.input.UnappliedSetting;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.drill.Drill;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.promises.Capability;
import dev.ordeal.trials.AgentDescription;
import dev.ordeal.trials.OrdealVersion;
import dev.ordeal.trials.SkippedScenario;
import dev.ordeal.trials.TrialSeries;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes an assessment, or the rest of an interrupted one: the review of the settings, the failures,
 * the failures with the advice, and what remains under the reference agent.
 */
public final class Assessor {
  /** The folder of the runs on the unchanged cluster. */
  public static final String AS_IS = "as-is";

  private static final int QUICK = 4;
  private static final List<Setting> REFERENCE_AGENT =
      List.of(
          Setting.topology("agent.kind", "reference"),
          Setting.topology("agent.ttl", "10s"),
          Setting.topology("agent.loop-wait", "1s"),
          Setting.topology("agent.retry-timeout", "4s"));

  private final Subject subject;
  private final Request request;
  private final Path folder;
  private final String fingerprint;
  private final FailureSelection selection;
  private final Assessment.Series series;
  private final Situation situation;
  private final FailureSeries asIs;
  private final List<FailureResult> results = new ArrayList<>();
  private final List<FailureResult> advised = new ArrayList<>();
  private final List<FailureResult> reference = new ArrayList<>();
  private Review review;
  private List<Weakness> weaknesses;
  private Optional<Assessment.Change> change = Optional.empty();

  /** How far an assessment goes. */
  public enum Depth {
    REVIEW,
    RUNS,
    RUNS_WITH_ADVICE
  }

  /**
   * @param namesFailures whether the user has listed {@code failures} one by one
   * @param mayLoseCommits whether a drill may be built to lose commits of the cluster's users
   * @param alerts the value of a scenario's key {@code alerts}, in JSON
   */
  public record Request(
      RecoveryObjective objective,
      List<StandardFailure> failures,
      boolean namesFailures,
      boolean isQuick,
      Depth depth,
      boolean simulated,
      long seed,
      boolean mayLoseCommits,
      Optional<String> alerts) {}

  /** The caller's terminal. */
  public interface Progress {
    void stage(String title);

    /**
     * @param left for all stages; empty in simulation
     */
    void begins(StandardFailure failure, int number, int of, Optional<Duration> left);

    void ended(FailureResult result);

    /**
     * Runs {@code work}, and lets a signal interrupt {@code series}. Does not return normally after
     * one.
     */
    void interruptibly(TrialSeries series, Runnable work);
  }

  /** Reviews the settings, writes the scenario files, and starts nothing. */
  public Assessor(Subject subject, Request request, Path folder, World world) throws IOException {
    this.subject = subject;
    this.request = request;
    this.folder = folder;
    fingerprint = subject.fingerprint();
    situation = new Situation(subject, request.objective(), List.of());
    selection =
        new FailureSelection(
            subject,
            request,
            ClusterFeatures.of(subject.plan(), situation.settings()::parameter, request.alerts()));
    review = new Review(situation, selection::counts);
    weaknesses = review.weaknesses();
    series =
        new Assessment.Series(
            subject.name(),
            world.wallClock().truncatedTo(ChronoUnit.SECONDS),
            request.depth() == Depth.REVIEW ? List.of() : History.of(subject.name(), folder));
    asIs =
        new FailureSeries(
            folder.resolve(AS_IS),
            request,
            new PatchedCopy(subject.environment(), Optional.empty()),
            scenarios(subject.plan(), situation),
            situation);
    for (StandardFailure failure : StandardFailure.values()) {
      if (!selection.isNeedless(failure, review.forecasts())) {
        select(failure);
      }
    }
    Optional.of(folder.resolve(Assessment.FILE))
        .filter(file -> request.depth() != Depth.REVIEW && Files.exists(file))
        .map(Assessment::read)
        .filter(earlier ->
            earlier.fingerprint().equals(fingerprint)
                && earlier.ordeal().equals(OrdealVersion.text()))
        // A running cluster may have changed since.
        .filter(_ -> !subject.plan().offers(Capability.RUNNING_CLUSTER))
        .ifPresent(earlier -> {
          results.addAll(earlier.results());
          advised.addAll(earlier.advised());
          reference.addAll(earlier.reference());
        });
  }

  private void select(StandardFailure failure) throws IOException {
    Optional<String> reason =
        request.depth() == Depth.REVIEW
            ? selection
                .reasonToIgnore(failure)
                // A loss of writes counts against an RPO even for a failure that is not selected.
                .filter(_ ->
                    review.forecasts().stream().noneMatch(each -> each.failure() == failure)
                        || request.failures().contains(failure))
                .or(() ->
                    Optional.of("only a run can show it").filter(_ -> failure.concernsFeature()))
            : request.isQuick() && asIs.sets.size() >= QUICK
                ? Optional.of("not selected")
                : selection.reasonToSkip(failure);
    if (reason.isPresent()) {
      asIs.skipped.add(new SkippedScenario(failure.word(), reason.get()));
    } else if (request.depth() != Depth.REVIEW) {
      asIs.add(failure);
    }
  }

  private FailureScenarios scenarios(EnvironmentPlan plan, Situation changed) {
    return new FailureScenarios(
        plan, subject.plan(), changed.timings(), request.objective(), selection.features());
  }

  /** Those that apply to the unchanged cluster. */
  public List<TrialSet> sets() {
    return List.copyOf(asIs.sets.values());
  }

  /** Writes the result of the review, which is all that {@link Depth#REVIEW} asks for. */
  public Assessment review() {
    return save(request.depth() == Depth.REVIEW);
  }

  /**
   * @param scratch a private folder for the changed copies of the user's files
   * @param drill for the cluster as it is, if that already runs
   */
  public Assessment run(Path scratch, Optional<Drill> drill, Progress progress, World world)
      throws IOException {
    var countdown = new Countdown(world, this::secondsLeft);
    progress.stage(results.isEmpty() ? "The cluster as it is" : "The cluster as it is, continued");
    asIs.run(
        results,
        drill,
        progress,
        countdown,
        () -> {
          diagnose();
          save(false);
        });
    diagnose();
    List<Weakness> tried = weaknesses.stream().filter(this::isTried).toList();
    weaknesses =
        weaknesses.stream()
            .map(each ->
                obstacle(each)
                    .filter(_ -> !each.findings().isEmpty() && each.advice().isPresent())
                    .map(each::notTested)
                    .orElse(each))
            .toList();
    List<Setting> settings = Review.settings(tried);
    if (needsProof(tried)) {
      progress.stage("A copy with the advice");
      Optional<String> failure =
          repeat("advised", settings, repeated(settings), advised, scratch, progress, countdown);
      var proof = new Proof(review.forecasts(), results, advised);
      weaknesses =
          weaknesses.stream()
              .map(each ->
                  tried.contains(each) && !each.findings().isEmpty()
                      ? failure.map(each::notTested).orElseGet(() -> proof.of(each))
                      : each)
              .toList();
    }
    List<StandardFailure> left = forReferenceAgent(Finding.in(state(false).best()));
    if (!left.isEmpty()) {
      progress.stage("What remains, under Ordeal's reference agent");
      List<Setting> all = Stream.concat(settings.stream(), REFERENCE_AGENT.stream()).toList();
      repeat("reference", all, left, reference, scratch, progress, countdown)
          .ifPresent(failure -> progress.stage("The reference agent was not tried: " + failure));
    }
    return save(true);
  }

  private void diagnose() {
    review =
        new Review(
            new Situation(subject, request.objective(), List.copyOf(results)), selection::counts);
    weaknesses = review.weaknesses();
  }

  /** Why the advice against a weakness cannot be applied to a copy. */
  private Optional<String> obstacle(Weakness weakness) {
    if (request.depth() != Depth.RUNS_WITH_ADVICE) {
      return Optional.of("--no-proof was given");
    }
    return weakness.settings().isEmpty()
        ? Optional.of("Ordeal cannot make this change")
        : PatchedCopy.obstacle(new Patch(subject, weakness.settings()), request.simulated());
  }

  private boolean isTried(Weakness weakness) {
    return obstacle(weakness).isEmpty();
  }

  /** Advice against risks alone cannot be confirmed. */
  private static boolean needsProof(List<Weakness> tried) {
    return tried.stream().anyMatch(each -> !each.findings().isEmpty());
  }

  private List<StandardFailure> repeated(List<Setting> settings) {
    return selection.repeated(
        asIs.sets.keySet(),
        situation.with(settings).commitMode().waitsForOneStandby()
            && !situation.commitMode().isSynchronous());
  }

  /** The failures in which Patroni misses the objective even with the advice. */
  private List<StandardFailure> forReferenceAgent(List<Finding> findings) {
    boolean applies =
        request.depth() == Depth.RUNS_WITH_ADVICE
            && !request.isQuick()
            && request.objective().exists()
            && subject.plan().offers(Capability.PATRONI)
            && subject.plan().offers(Capability.BOTH_AGENTS);
    List<StandardFailure> left =
        findings.stream()
            .filter(each ->
                each.isSlow()
                    || each.harm() == Harm.TWO_PRIMARIES
                    || each.is(StandardFailure.FULL_DISK, Harm.NO_WRITES))
            .map(Finding::failure)
            .filter(failure -> applies && asIs.sets.containsKey(failure))
            .toList();
    return left.isEmpty() ? left : selection.repeated(left, false);
  }

  /** Runs {@code failures} on a changed copy. Returns why that was impossible. */
  private Optional<String> repeat(
      String name,
      List<Setting> settings,
      List<StandardFailure> failures,
      List<FailureResult> into,
      Path scratch,
      Progress progress,
      Countdown countdown)
      throws IOException {
    var copy =
        PatchedCopy.write(
            new Patch(subject, settings), folder.resolve(name + "-cluster"), scratch.resolve(name));
    var problems = new Problems();
    Optional<EnvironmentPlan> plan = Drafts.read(copy.environment(), problems);
    if (plan.isEmpty()) {
      return Optional.of(problems.inOrder().getFirst().message());
    }
    Situation changed = situation.with(settings);
    var runs =
        new FailureSeries(
            folder.resolve(name),
            request,
            copy,
            copy.reconfigure().isPresent()
                ? scenarios(plan.get(), changed)
                : new FailureScenarios(
                    plan.get(),
                    subject.plan(),
                    Timings.of(plan.get()),
                    request.objective(),
                    selection.features()),
            changed);
    for (StandardFailure failure : failures) {
      runs.add(failure);
    }
    try {
      runs.run(into, Optional.empty(), progress, countdown, () -> save(false));
    } catch (EnvironmentFailed e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    return runs.skipped.stream()
        .filter(_ -> runs.sets.isEmpty())
        .map(SkippedScenario::reason)
        .findFirst();
  }

  /** The usual seconds of the runs of all stages that have no result yet. */
  private double secondsLeft() {
    List<Weakness> tried = weaknesses.stream().filter(this::isTried).toList();
    List<Setting> settings = Review.settings(tried);
    Situation changed = situation.with(settings);
    List<Forecast> after = review.advisedForecasts();

    Situation underReference =
        changed.with(List.of(Setting.dynamic("ttl", 10), Setting.dynamic("loop_wait", 1)));
    return scenarios(subject.plan(), situation)
            .duration(asIs.sets.keySet(), review.forecasts(), results)
        + scenarios(subject.plan(), changed)
            .duration(needsProof(tried) ? repeated(settings) : List.of(), after, advised)
        + scenarios(subject.plan(), underReference)
            .duration(forReferenceAgent(Finding.predictedBy(after)), List.of(), reference);
  }

  /** What is known so far. */
  public Assessment state(boolean finished) {
    EnvironmentPlan plan = subject.plan();
    String cluster =
        "%d %s under %s, %s replication%s"
            .formatted(
                plan.nodes().size(),
                plan.nodes().size() == 1 ? "node" : "nodes",
                plan.agent().kind() == AgentPlan.Kind.OTHER
                    ? plan.offers(Capability.KUBERNETES) ? "CloudNativePG" : "another agent"
                    : AgentDescription.of(plan),
                Scalars.word(plan.replication().mode()),
                request.simulated() ? ", simulated" : "");
    return new Assessment(
        Assessment.SCHEMA,
        OrdealVersion.text(),
        fingerprint,
        finished,
        new Assessment.Tested(
            cluster,
            relevant(assumptions()).toList(),
            Stream.concat(relevant(subject.notes()), unapplied()).toList()),
        request.objective(),
        asIs.sets.size(),
        List.copyOf(results),
        asIs.skipped,
        weaknesses,
        List.copyOf(advised),
        List.copyOf(reference),
        Optional.of(
            new Assessment.Forecasts(
                request.depth() == Depth.REVIEW,
                // A manifest has all but the times.
                plan.offers(Capability.MANAGED_SETTINGS)
                    || (subject.isManifest() && request.objective().rto().isEmpty()),
                review.forecasts(),
                review.advisedForecasts())),
        change,
        Optional.of(series));
  }

  private Stream<String> relevant(List<String> lines) {
    return lines.stream()
        .filter(line -> request.depth() != Depth.REVIEW || !subject.onCopy().contains(line));
  }

  /** What the copy lacks or, if none runs, what the rules cannot judge. */
  private Stream<String> unapplied() {
    if (request.depth() != Depth.REVIEW) {
      return subject.unapplied().stream()
          .map(each -> "cannot test %s: %s".formatted(each.setting(), each.reason()));
    }
    String unknown =
        subject.unapplied().stream()
            .filter(each ->
                each.failures().isEmpty() || each.failures().stream().anyMatch(selection::counts))
            .map(UnappliedSetting::setting)
            .filter(setting -> !UnappliedSetting.isReviewed(setting))
            .map(UnappliedSetting::withOption)
            .distinct()
            .collect(Collectors.joining(", "));
    return unknown.isEmpty() ? Stream.empty() : Stream.of("unknown to the review: " + unknown);
  }

  private List<String> assumptions() {
    return !subject.plan().offers(Capability.REFERENCE_AGENT)
            || situation.settings().nodes().isEmpty()
        ? subject.assumptions()
        : List.of("your nodes run the reference agent; Patroni may not accept the advice");
  }

  private Assessment save(boolean finished) {
    try {
      change = AssessmentFiles.writePatch(weaknesses, subject, folder);
      Assessment now = state(finished);
      if (finished) {
        AssessmentFiles.writeObjective(now, subject, folder);
      }
      AssessmentFiles.write(now, List.of(), folder);
      return now;
    } catch (IOException e) {
      throw new UncheckedIOException("could not write to " + folder, e);
    }
  }
}
