package dev.ordeal.certify;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.Certification.InEveryTrial;
import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.certificate.Distribution;
import dev.ordeal.certificate.Independence;
import dev.ordeal.certificate.Promise;
import dev.ordeal.certificate.TrialRecord;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.FigureStatistics;
import dev.ordeal.evidence.UnreadableEvidence;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.DoubleStream;

/**
 * Computes the results of a certification from its plan and its trials. A certificate gets its
 * results here when it is signed, and again when it is verified.
 */
public record DerivedResults(
    List<Certification.Objective> objectives, List<InEveryTrial> inEveryTrial) {
  public DerivedResults {
    objectives = List.copyOf(objectives);
    inEveryTrial = List.copyOf(inEveryTrial);
  }

  /** The unit of the figure that is compared with the bound of a promise. */
  interface Units {
    String of(String scenario, PlannedPromise promise);
  }

  /**
   * @param testsIndependence whether dependent trials show nothing, as since version 4 of the
   *     certificate
   * @param planFile the source of the plan, for messages
   * @param placeOfTrial the file, line and column of a trial by its number, counted from 1
   * @throws UnreadableEvidence when plan or trials contradict themselves or each other
   */
  static DerivedResults of(
      CertificationState.Content content,
      Units units,
      boolean testsIndependence,
      Path planFile,
      IntFunction<String> placeOfTrial) {
    CertificationPlan plan = content.plan();
    PlanConsistency.contradiction(plan)
        .ifPresent(what -> {
          throw contradiction(planFile + ":1:1", what);
        });
    var consistency = new TrialConsistency(plan, units);
    for (int i = 0; i < content.trials().size(); i++) {
      Optional<String> what = consistency.contradiction(content.trials().get(i));
      if (what.isPresent()) {
        throw contradiction(placeOfTrial.apply(i + 1), what.get());
      }
    }
    var progress = new CertificationProgress(plan, content.trials());
    List<TrialRecord> trials = content.trials().stream().map(StoredTrial::trial).toList();
    List<Certification.Objective> objectives = new ArrayList<>();
    List<InEveryTrial> inEveryTrial = new ArrayList<>();
    for (String scenario : plan.scenarios()) {
      for (PlannedPromise planned : plan.promisesOf(scenario)) {
        var promise =
            new Promise(
                scenario,
                planned.name(),
                planned.terms(),
                planned.bound(),
                units.of(scenario, planned));
        TrialCount count = progress.count(scenario, planned);
        Result result = progress.result(scenario, planned);
        if (planned.share().isPresent()) {
          double share = planned.share().get();
          if (testsIndependence
              && result == Result.SHOWN
              && Independence.of(promise, trials, Independence.Level.DECISIVE).isRejected()) {
            result = Result.NOT_SHOWN;
          }
          objectives.add(
              new Certification.Objective(
                  promise,
                  share,
                  plan.confidence(),
                  plan.trials(),
                  planned.plan().missesAllowed(),
                  count.total(),
                  count.misses(),
                  count.inconclusive(),
                  result,
                  distribution(promise, share, plan.confidence(), trials)));
        } else {
          inEveryTrial.add(
              new InEveryTrial(
                  promise,
                  count.total(),
                  count.misses(),
                  count.inconclusive(),
                  result,
                  planned.scenario().map(_ -> true)));
        }
      }
    }
    return new DerivedResults(objectives, inEveryTrial);
  }

  static UnreadableEvidence contradiction(String place, String what) {
    return new UnreadableEvidence(place + ": the data is inconsistent: " + what);
  }

  private static Optional<Distribution> distribution(
      Promise promise, double share, double confidence, List<TrialRecord> trials) {
    List<Figure> measured =
        promise.measuredIn(trials).stream()
            .map(found -> found.figure(promise.unit()))
            .filter(Figure::hasValue)
            .toList();
    if (measured.isEmpty()) {
      return Optional.empty();
    }
    var all = new FigureStatistics(measured);
    return FigureBounds.first(promise.terms(), promise.unit())
        .map(bound ->
            new Distribution(
                bound,
                all.least(all.count()),
                DoubleStream.concat(
                        DoubleStream.of(share),
                        DoubleStream.of(0.5, 0.9, 0.95, 0.99)
                            .filter(usual -> Math.abs(usual - share) > 1e-9))
                    .sorted()
                    .mapToObj(each -> Quantiles.of(all, each, confidence))
                    .toList(),
                Optional.of(true).filter(_ -> all.isLowerBound(all.count()))));
  }
}
