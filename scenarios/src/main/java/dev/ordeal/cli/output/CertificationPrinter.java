package dev.ordeal.cli.output;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.TrialSafety;
import dev.ordeal.certify.CertificationPlan;
import dev.ordeal.certify.CertificationProgress;
import dev.ordeal.certify.PlannedPromise;
import dev.ordeal.certify.SamplingPlan;
import dev.ordeal.certify.StoredTrial;
import dev.ordeal.certify.TrialCount;
import dev.ordeal.checks.Figure;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.yaml.Quantity;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Prints the plan of a certification, what is shown so far, and the results. */
public record CertificationPrinter(PrintWriter out, CertificationPlan plan) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneId.systemDefault());

  /** Prints what was fixed before the first trial. */
  public void printPlan() {
    out.printf(
        Locale.ROOT,
        "Objective: %s%n%d trials %s %s under %s%s, first seed: %d%s%n",
        TerminalText.line(plan.title()),
        plan.trials(),
        plan.scenarios().size() == 1 ? "of" : "each of",
        String.join(", ", plan.scenarios()),
        plan.agent(),
        plan.world().equals("simulated") ? ", simulated" : "",
        plan.firstSeed(),
        plan.shard().of() == 1 ? "" : "; shard " + plan.shard());
    for (PlannedPromise promise : plan.promises()) {
      SamplingPlan limits = promise.plan();
      out.printf(
          Locale.ROOT,
          "  %s %s in %s: shown if at most %d trials miss it, refuted if %d do%n",
          promise.name(),
          promise.bound(),
          promise
              .share()
              .map(CertificationPrinter::percent)
              .orElse(
                  "every trial"
                      + promise
                          .scenario()
                          .map(" of %s, as the scenario promises"::formatted)
                          .orElse("")),
          limits.missesAllowed(),
          limits.missesRefuting());
    }
    out.flush();
  }

  /**
   * Prints how far each scenario is, and what its trials show so far.
   *
   * @param left how long all remaining trials would take; zero if unknown
   */
  public void printProgress(CertificationProgress progress, Instant now, Duration left) {
    for (String scenario : plan.scenarios()) {
      for (PlannedPromise promise : plan.promisesOf(scenario)) {
        TrialCount count = progress.count(scenario, promise);
        if (promise.share().isPresent() && count.total() > 0) {
          out.println("  so far: " + soFar(scenario, promise, count));
        }
      }
    }
    if (left.isPositive()) {
      out.println(
          "  done by %s at the latest, in %s"
              .formatted(
                  TIME.format(now.plus(left)),
                  Quantity.text(Duration.ofMinutes(Math.ceilDiv(left.toSeconds(), 60)))));
    }
    out.flush();
  }

  private String soFar(String scenario, PlannedPromise promise, TrialCount count) {
    int against = count.misses() + count.inconclusive();
    double shown = SamplingPlan.shownShare(count.total(), against, plan.confidence());
    return String.format(
        Locale.ROOT,
        "%s, %s %s: %d of %d trials, %d missed, %d inconclusive; shown for at least %.1f %%%s",
        scenario,
        promise.name(),
        promise.bound(),
        count.total(),
        plan.trials(),
        count.misses(),
        count.inconclusive(),
        Math.floor(shown * 1000) / 10,
        against > promise.plan().missesAllowed()
            ? "; too many misses to certify this promise"
            : "");
  }

  private static String percent(double share) {
    return new Figure("", share * 100, "%").text();
  }

  /** Prints the safety facts of trials that have no result yet, as in a shard. */
  public void printSafety(List<StoredTrial> trials) {
    if (!trials.isEmpty()) {
      new ResultLines(out)
          .print(
              TrialSafety.findings(
                  trials.stream().map(StoredTrial::trial).toList(), plan.promiseNames()));
    }
  }

  /** Prints the promises that no further trial can save; returns whether there are any. */
  public boolean printRefuted(CertificationProgress progress) {
    for (String scenario : plan.scenarios()) {
      for (PlannedPromise promise : plan.promisesOf(scenario)) {
        if (progress.result(scenario, promise) == Certification.Result.REFUTED) {
          TrialCount count = progress.count(scenario, promise);
          new ResultLines(out)
              .line(
                  "refuted",
                  "%s: %s %s; %d of %d trials missed it"
                      .formatted(
                          scenario,
                          promise.name(),
                          promise.bound(),
                          count.misses(),
                          count.total()));
        }
      }
    }
    out.flush();
    return progress.result() == Certification.Result.REFUTED;
  }

  /** Prints the result of each promise. */
  public void printResults(Certification certification) {
    new ResultLines(out).print(certification, certification.objectives(), certification.trials());
  }
}
