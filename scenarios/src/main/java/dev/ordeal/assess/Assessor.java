package dev.ordeal.assess;

import dev.ordeal.assess.advice.Finding;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.FailureScenarios;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.Patch;
import dev.ordeal.assess.input.PatchedCopy;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.assess.input.Subject;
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
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs an assessment, or the rest of an interrupted one: the failures, then the advice, then the
 * reference agent.
 */
public final class Assessor {
  /** The folder of the runs on the unchanged cluster. */
  public static final String AS_IS = "as-is";

  private final Subject subject;
  private final Request request;
  private final Path folder;
  private final Progress progress;
  private final String fingerprint;
  private final FailureSeries asIs;
  private final List<FailureResult> results = new ArrayList<>();
  private final List<FailureResult> advised = new ArrayList<>();
  private final List<FailureResult> reference = new ArrayList<>();
  private final List<Weakness> weaknesses = new ArrayList<>();

  /**
   * @param most the number of failures after which the others are left out
   * @param mayLoseCommits whether a drill may be built to lose commits of the cluster's users
   */
  public record Request(
      RecoveryObjective objective,
      List<StandardFailure> failures,
      int most,
      boolean triesAdvice,
      boolean simulated,
      long seed,
      boolean mayLoseCommits) {}

  /** The caller's terminal. */
  public interface Progress {
    void stage(String title);

    void begins(StandardFailure failure, int number, int of, double secondsLeft);

    void ended(FailureResult result);

    /**
     * Runs {@code work}, and lets a signal interrupt {@code series}. Does not return normally after
     * one.
     */
    void interruptibly(TrialSeries series, Runnable work);
  }

  /** Writes the scenario files, and starts nothing. */
  public Assessor(Subject subject, Request request, Path folder, Progress progress)
      throws IOException {
    this.subject = subject;
    this.request = request;
    this.folder = folder;
    this.progress = progress;
    fingerprint = subject.fingerprint();
    asIs =
        new FailureSeries(
            folder.resolve(AS_IS),
            request,
            new PatchedCopy(subject.environment(), Optional.empty()),
            new FailureScenarios(subject.plan(), Timings.of(subject.plan()), request.objective()));
    for (StandardFailure failure : StandardFailure.values()) {
      Optional<String> reason = reasonToSkip(failure);
      if (reason.isPresent()) {
        asIs.skipped.add(new SkippedScenario(failure.word(), reason.get()));
      } else {
        asIs.add(failure);
      }
    }
    Optional.of(folder.resolve(Assessment.FILE))
        .filter(Files::exists)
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

  private Optional<String> reasonToSkip(StandardFailure failure) {
    if (!request.failures().contains(failure) || asIs.sets.size() >= request.most()) {
      return Optional.of("not selected");
    }
    if (failure == StandardFailure.PROXY_LOSS && subject.isDerived()) {
      return Optional.of(
          "the files do not tell how many proxies there are; an environment file can");
    }
    return Optional.of("your nodes require a watchdog, which containers do not have")
        .filter(_ -> failure == StandardFailure.FROZEN_AGENT && subject.requiresWatchdog());
  }

  /** Those that apply to the unchanged cluster. */
  public List<TrialSet> sets() {
    return List.copyOf(asIs.sets.values());
  }

  /**
   * @param scratch a private folder for the changed copies of the user's files
   * @param drill for the cluster as it is, if that already runs
   */
  public Assessment run(Path scratch, Optional<Drill> drill) throws IOException {
    progress.stage(results.isEmpty() ? "The cluster as it is" : "The cluster as it is, continued");
    asIs.run(
        results,
        drill,
        progress,
        () -> {
          diagnose();
          save(false);
        });
    diagnose();
    weaknesses.replaceAll(each ->
        obstacle(each).filter(_ -> !each.settings().isEmpty()).map(each::notTried).orElse(each));
    List<Weakness> tried =
        weaknesses.stream()
            .filter(each -> !each.settings().isEmpty() && obstacle(each).isEmpty())
            .toList();
    List<Setting> settings =
        tried.stream().flatMap(each -> each.settings().stream()).distinct().toList();
    if (!tried.isEmpty()) {
      progress.stage("A copy with the advice");
      Optional<String> failure =
          repeat(
              "advised",
              settings,
              tried.stream().flatMap(each -> each.findings().stream()).toList(),
              advised,
              scratch);
      weaknesses.replaceAll(each ->
          tried.contains(each)
              ? failure.map(each::notTried).orElseGet(() -> each.after(advised))
              : each);
    }
    if (request.triesAdvice()
        && request.objective().exists()
        && subject.plan().offers(Capability.PATRONI)
        && subject.plan().offers(Capability.BOTH_AGENTS)) {
      tryReferenceAgent(settings, scratch);
    }
    return save(true);
  }

  private void diagnose() {
    weaknesses.clear();
    weaknesses.addAll(Weakness.in(new Situation(subject, results, request.objective())));
  }

  private Optional<String> obstacle(Weakness weakness) {
    return request.triesAdvice()
        ? PatchedCopy.obstacle(new Patch(subject, weakness.settings()), request.simulated())
        : Optional.of("--no-proof was given");
  }

  /** Only for what remains with the best settings of their own agent. */
  private void tryReferenceAgent(List<Setting> settings, Path scratch) throws IOException {
    List<Finding> left =
        Finding.in(state(false).best()).stream()
            .filter(finding ->
                List.of(Harm.NO_WRITES, Harm.TWO_PRIMARIES, Harm.TOO_SLOW).contains(finding.harm()))
            .toList();
    if (!left.isEmpty()) {
      progress.stage("What remains, under Ordeal's reference agent");
      List<Setting> all = new ArrayList<>(settings);
      all.addAll(
          List.of(
              Setting.topology("agent.kind", "reference"),
              Setting.topology("agent.ttl", "10s"),
              Setting.topology("agent.loop-wait", "1s"),
              Setting.topology("agent.retry-timeout", "4s")));
      repeat("reference", all, left, reference, scratch)
          .ifPresent(failure -> progress.stage("The reference agent was not tried: " + failure));
    }
  }

  /**
   * Repeats the failures of {@code findings} and the blip on a changed copy. Returns why that was
   * impossible.
   */
  private Optional<String> repeat(
      String name,
      List<Setting> settings,
      List<Finding> findings,
      List<FailureResult> into,
      Path scratch)
      throws IOException {
    var copy =
        PatchedCopy.write(
            new Patch(subject, settings), folder.resolve(name + "-cluster"), scratch.resolve(name));
    var problems = new Problems();
    Optional<EnvironmentPlan> plan = Drafts.read(copy.environment(), problems);
    if (plan.isEmpty()) {
      return Optional.of(problems.inOrder().getFirst().message());
    }
    Map<String, Double> numbers = new TreeMap<>();
    settings.stream()
        .filter(each -> copy.reconfigure().isPresent() && each.value().matches("\\d+"))
        .forEach(each -> numbers.put(each.name(), Double.valueOf(each.value())));
    var series =
        new FailureSeries(
            folder.resolve(name),
            request,
            copy,
            new FailureScenarios(
                plan.get(),
                Timings.of(plan.get()).with(numbers, Optional.empty()),
                request.objective()));
    for (StandardFailure failure : StandardFailure.values()) {
      if (failure == StandardFailure.NETWORK_BLIP
          || (failure == StandardFailure.REPLICA_LOSS
              && settings.contains(Setting.dynamic("synchronous_mode", true)))
          || findings.stream().anyMatch(each -> each.failure() == failure)) {
        series.add(failure);
      }
    }
    try {
      series.run(into, Optional.empty(), progress, () -> save(false));
    } catch (EnvironmentFailed e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    return series.skipped.stream()
        .filter(_ -> series.sets.isEmpty())
        .map(SkippedScenario::reason)
        .findFirst();
  }

  /** What is known so far. */
  public Assessment state(boolean finished) {
    EnvironmentPlan plan = subject.plan();
    String cluster =
        "%d nodes under %s, %s replication%s"
            .formatted(
                plan.nodes().size(),
                plan.agent().kind() == AgentPlan.Kind.OTHER
                    ? "another agent"
                    : AgentDescription.of(plan),
                Scalars.word(plan.replication().mode()),
                request.simulated() ? ", simulated" : "");
    return new Assessment(
        Assessment.SCHEMA,
        OrdealVersion.text(),
        fingerprint,
        finished,
        new Assessment.Tested(cluster, subject.assumptions(), subject.notes()),
        request.objective(),
        asIs.sets.size(),
        List.copyOf(results),
        asIs.skipped,
        List.copyOf(weaknesses),
        List.copyOf(advised),
        List.copyOf(reference));
  }

  private Assessment save(boolean finished) {
    Assessment now = state(finished);
    try {
      if (finished) {
        AssessmentFiles.writeNextSteps(now, subject, folder);
      }
      AssessmentFiles.write(now, List.of(), folder);
    } catch (IOException e) {
      throw new UncheckedIOException("could not write to " + folder, e);
    }
    return now;
  }
}
