package dev.ordeal.certify;

import dev.ordeal.analysis.CoverageNotes;
import dev.ordeal.analysis.WalRate;
import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.Certification.Plan;
import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.certificate.EarlierAttempt;
import dev.ordeal.certificate.InstrumentError;
import dev.ordeal.certificate.Tested;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.environment.plan.RunningCluster;
import dev.ordeal.promises.Promises;
import dev.ordeal.trials.Reuse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Makes the content of the certificate from the state of a certification that has ended. */
public final class CertificationReport {
  private final CertificationPlan plan;
  private final List<StoredTrial> trials;
  private final CertificationProgress progress;

  private CertificationReport(CertificationState.Content content) {
    plan = content.plan();
    trials = content.trials();
    progress = new CertificationProgress(plan, trials);
  }

  /**
   * The content of the certificate.
   *
   * @param folder that of the certification, where the certificate will be
   * @param attempts the earlier ones; empty if there is no record of them
   * @throws dev.ordeal.evidence.UnreadableEvidence when plan or trials contradict themselves
   */
  public static Certification of(
      CertificationState.Content content,
      Path folder,
      Optional<InstrumentError> instrument,
      Optional<List<EarlierAttempt>> attempts) {
    return new CertificationReport(content).certification(folder, instrument, attempts);
  }

  /** The same for results that are not signed. */
  public static Certification of(
      CertificationState.Content content, Path folder, Optional<InstrumentError> instrument) {
    return of(content, folder, instrument, Optional.empty());
  }

  /**
   * Checks the state of a certification before more trials are added, or it is merged.
   *
   * @throws dev.ordeal.evidence.UnreadableEvidence when plan or trials contradict themselves
   */
  public static void requireConsistent(CertificationState.Content content, Path folder) {
    new CertificationReport(content).derive(folder);
  }

  private DerivedResults derive(Path folder) {
    var units = new HashMap<List<String>, String>();
    return DerivedResults.of(
        new CertificationState.Content(plan, trials),
        (scenario, promise) ->
            units.computeIfAbsent(List.of(scenario, promise.name()), _ -> unit(scenario, promise)),
        true,
        folder.resolve(CertificationState.PLAN),
        line -> folder.resolve(CertificationState.TRIALS) + ":" + line + ":1");
  }

  private Certification certification(
      Path folder, Optional<InstrumentError> instrument, Optional<List<EarlierAttempt>> attempts) {
    DerivedResults derived = derive(folder);
    Instant ended = new CertificationState.Content(plan, trials).ended();
    List<TestMachine> machines =
        trials.stream().flatMap(trial -> trial.machine().stream()).distinct().toList();
    return new Certification(
        Certification.SCHEMA,
        plan.title(),
        plan.started(),
        ended,
        ended.plus(plan.validFor()),
        derived.objectives(),
        derived.inEveryTrial(),
        trials.stream().map(StoredTrial::trial).toList(),
        new Tested(
            plan.world(),
            plan.agent(),
            machines.isEmpty() ? new TreeMap<>() : machines.getFirst().agentTimingSeconds(),
            together(machines, TestMachine::versions),
            TestedFiles.from(folder, plan.files())),
        together(machines, TestMachine::machine),
        instrument,
        notShown(derived, machines),
        Optional.of(new Plan(plan.firstSeed(), plan.earlierAttempts(), attempts)));
  }

  /** The values of all machines; several for the same key are joined. */
  private static SortedMap<String, String> together(
      List<TestMachine> machines, Function<TestMachine, SortedMap<String, String>> values) {
    SortedMap<String, String> together = new TreeMap<>();
    for (TestMachine machine : machines) {
      values
          .apply(machine)
          .forEach((name, value) ->
              together.merge(
                  name,
                  value,
                  (all, next) ->
                      List.of(all.split(" \\| ")).contains(next) ? all : all + " | " + next));
    }
    return together;
  }

  private Stream<StoredTrial> of(String scenario) {
    return trials.stream().filter(trial -> trial.trial().scenario().equals(scenario));
  }

  /** The unit of the figure that is compared with the bound; that of a number without one. */
  private String unit(String scenario, PlannedPromise promise) {
    return of(scenario)
        .flatMap(trial -> Stream.ofNullable(trial.figures().get(promise.name())))
        .map(figures ->
            new Verdict(promise.name(), promise.bound(), Outcome.PASS, "", List.of(), figures))
        .flatMap(verdict -> Promises.comparedFigure(verdict).stream())
        .map(Figure::unit)
        .findFirst()
        .orElse("1");
  }

  private List<String> notShown(DerivedResults derived, List<TestMachine> machines) {
    boolean hasBlockStorage =
        !machines.isEmpty()
            && machines.stream()
                .allMatch(each -> each.versions().containsKey(CoverageNotes.STORAGE));
    List<String> sentences = new ArrayList<>();
    for (String scenario : plan.scenarios()) {
      for (PlannedPromise promise : plan.promisesOf(scenario)) {
        boolean isDependent =
            progress.result(scenario, promise) == Result.SHOWN
                && derived.objectives().stream()
                    .anyMatch(each ->
                        each.result() == Result.NOT_SHOWN
                            && each.promise().scenario().equals(scenario)
                            && each.promise().name().equals(promise.name()));
        if (isDependent || progress.result(scenario, promise) == Result.NOT_SHOWN) {
          sentences.add(
              "%s %s in %s: %s."
                  .formatted(
                      promise.name(),
                      promise.bound(),
                      scenario,
                      isDependent ? "the trials were not independent" : reason(scenario, promise)));
        }
      }
    }
    if (plan.hasSameCluster()) {
      sentences.add(
          "A newly created cluster: up to %d trials reused the same cluster, each starting when it was steady again."
              .formatted(Reuse.TRIALS_ON_ONE_CLUSTER));
    }
    sentences.add("Faults other than those of " + String.join(", ", plan.scenarios()) + ".");
    var rates =
        trials.stream()
            .flatMap(trial -> trial.figures().values().stream())
            .flatMap(List::stream)
            .filter(figure -> figure.name().equals(WalRate.FIGURE))
            .mapToDouble(figure -> figure.value() / (1 << 20))
            .summaryStatistics();
    if (rates.getCount() > 0) {
      sentences.add(
          String.format(
              Locale.ROOT,
              "A busier database: it wrote %.2f to %.2f MB of WAL per second before the faults.",
              rates.getMin(),
              rates.getMax()));
    }
    String ofContainers =
        hasBlockStorage
            ? "Torn pages and real networks: all nodes shared one machine and its disk."
            : "Real disks and networks: all nodes ran on one machine, with their data in memory.";
    sentences.add(
        plan.world().equals("simulated")
            ? "Real servers: PostgreSQL, the store, the proxy, network and disks were simulated."
            : plan.world().equals(RunningCluster.WORLD)
                ? "Other clients, and their drivers and timeouts."
                : ofContainers);
    return sentences;
  }

  private String reason(String scenario, PlannedPromise promise) {
    TrialCount count = progress.count(scenario, promise);
    int allowed = promise.plan().missesAllowed();
    if (count.misses() + count.inconclusive() > allowed) {
      return "%s of %s trials missed it and %s were inconclusive; at most %s were allowed in total"
          .formatted(count.misses(), count.total(), count.inconclusive(), allowed);
    }
    return "only %s of %s planned trials were run, because %s"
        .formatted(
            count.total(),
            plan.trials(),
            progress.hasTooManyInconclusive(scenario)
                ? "too many were inconclusive for another promise"
                : progress.hasEnded(scenario)
                    ? "another promise was refuted"
                    : "the certification has not finished");
  }
}
