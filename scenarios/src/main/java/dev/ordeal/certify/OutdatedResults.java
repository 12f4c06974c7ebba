package dev.ordeal.certify;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.Independence;
import dev.ordeal.certificate.Promise;
import dev.ordeal.certificate.TestedSetup;
import dev.ordeal.certificate.TrialRecord;
import dev.ordeal.checks.Outcome;
import dev.ordeal.language.DefaultPromises;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.Safety;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds results in a certificate of an earlier release that the current rules would not certify.
 * This needs no evidence.
 */
public final class OutdatedResults {
  private OutdatedResults() {}

  /**
   * @param trials those of {@code certification}, with what their kept runs add
   */
  public static List<String> contradictions(Certification certification, List<TrialRecord> trials) {
    List<String> all = new ArrayList<>();
    for (String scenario :
        certification.promises().stream().map(Promise::scenario).distinct().toList()) {
      for (String name : DefaultPromises.NAMES) {
        droppedPromise(certification, scenario, name, of(scenario, trials)).ifPresent(all::add);
      }
    }
    for (Certification.Objective objective : certification.objectives()) {
      if (objective.result() == Certification.Result.SHOWN) {
        lowerBounds(objective, of(objective.promise().scenario(), trials)).ifPresent(all::add);
        Optional.of(Independence.of(objective.promise(), trials, Independence.Level.DECISIVE))
            .filter(Independence::isRejected)
            .ifPresent(test -> all.add("independence is " + test.text()));
      }
    }
    return all;
  }

  private static List<TrialRecord> of(String scenario, List<TrialRecord> trials) {
    return trials.stream().filter(trial -> trial.scenario().equals(scenario)).toList();
  }

  /**
   * An objective used to replace the safety promises of its scenarios, and none was made by
   * default.
   */
  private static Optional<String> droppedPromise(
      Certification certification, String scenario, String name, List<TrialRecord> trials) {
    if (certification.promises().stream()
        .anyMatch(promise -> promise.scenario().equals(scenario) && promise.name().equals(name))) {
      return Optional.empty();
    }
    var setup = new TestedSetup(certification);
    boolean isByDefault =
        (name.equals(Safety.LEADERS) || setup.isSynchronous())
            && !setup
                .ofScenario(scenario, "allow")
                .orElse("")
                .contains(DefaultPromises.allowance(name));
    return setup
        .ofScenario(scenario, "promises." + name)
        .or(() -> Optional.of(SafetyPromises.defaultTerms(name)).filter(_ -> isByDefault))
        .flatMap(terms -> {
          double most = FigureBounds.of(terms, "1").most();
          long broken =
              trials.stream()
                  .flatMap(trial -> trial.safety().stream())
                  .filter(safety -> measured(safety, name).value().orElse(0) > most)
                  .count();
          return broken == 0
              ? Optional.empty()
              : Optional.of(
                  "%s promises %s %s, which %d of %d trials broke; an objective no longer replaces that"
                      .formatted(scenario, name, terms, broken, trials.size()));
        });
  }

  private static Found measured(Safety safety, String promise) {
    return switch (promise) {
      case Safety.LEADERS -> safety.leaders();
      case Safety.LOST_WRITES -> safety.lostWrites();
      default -> safety.applicationLoss();
    };
  }

  /** An outage that only the final healing ended used to hold {@code writes-out}. */
  private static Optional<String> lowerBounds(
      Certification.Objective objective, List<TrialRecord> trials) {
    String name = objective.promise().name();
    long open =
        trials.stream()
            .filter(trial ->
                trial.completed()
                    && Stream.ofNullable(trial.promises().get(name))
                        .anyMatch(found -> found.outcome() == Outcome.PASS))
            .flatMap(trial -> trial.safety().flatMap(Safety::details).stream())
            .filter(details ->
                details.outage().outcome() == Outcome.INCONCLUSIVE
                    && details.outage().value().isPresent())
            .count();
    return name.equals("writes-out")
            && open > 0
            && open + objective.misses() + objective.inconclusive() > objective.missesAllowed()
        ? Optional.of(
            "%s: %s counts as held in %d of %d trials whose time without writes is only a lower bound"
                .formatted(objective.promise().scenario(), name, open, trials.size()))
        : Optional.empty();
  }
}
