package dev.ordeal.assess.failures;

import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.Overload;
import dev.ordeal.analysis.Run;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.engine.StepsCompleted;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.FaultMarked.Reason;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.safety.ObservedFact;
import dev.ordeal.safety.OutageFigures;
import dev.ordeal.safety.RunSafety;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the result of a standard failure from the evidence and the verdicts of its run. */
public final class RunReading {
  /** The promises whose measurements have no column in the table. */
  private static final List<String> WITH_FIGURES =
      List.of("backup-restores", "changes-delivered", "alert-fires", "longest-pause");

  private static final String READ_ONLY = "25006";

  private final Run run;
  private final Judgement judgement;
  private final RecoveryObjective objective;
  private final List<Event.StepEnded> steps;

  public RunReading(Evidence evidence, Judgement judgement, RecoveryObjective objective) {
    this.run = Run.of(evidence);
    this.judgement = judgement;
    this.objective = objective;
    steps = evidence.of(Event.StepEnded.class).toList();
  }

  public FailureResult result(
      StandardFailure failure, String folder, Timings timings, CommitMode mode) {
    RunSafety safety = RunSafety.of(run.evidence(), judgement.verdicts());
    Optional<Long> lost = boxed(safety.lostWrites()).map(Math::round);
    Optional<Boolean> split =
        boxed(safety.primaries())
            .map(_ -> safety.primaries().state() == ObservedFact.State.VIOLATED);
    Set<Harm> harms = brokenPromises();
    if (lost.filter(count -> count > objective.allowedLoss()).isPresent()) {
      harms.add(Harm.LOST_WRITES);
    }
    if (recovered().equals(Optional.of(false))) {
      harms.add(Harm.NOT_RECOVERED);
    }
    if (writesBeforeFault().anyMatch(write -> write.error().equals(Optional.of(READ_ONLY)))) {
      harms.add(Harm.MISROUTED);
    }
    if (failure.hasIdleClients()
        && run.evidence().of(Event.ClientInterrupted.class).findAny().isPresent()) {
      harms.add(Harm.DROPPED_SESSIONS);
    }
    if (isBlocked()) {
      harms.add(Harm.NO_WRITES);
      harms.remove(Harm.TOO_SLOW);
    }
    Optional<Double> worst =
        timings.worstCase(failure, mode).filter(_ -> !isBlocked() && areTimingsKnown(timings));
    if (!harms.contains(Harm.TOO_SLOW) && worst.filter(objective::isExceededBy).isPresent()) {
      harms.add(Harm.AT_RISK);
    }
    Figure writesOut = OutageFigures.length(judgement.verdicts(), safety);
    Optional<Double> outage = Optional.of(writesOut).filter(Figure::hasValue).map(Figure::value);
    List<String> remarks = new ArrayList<>();
    judgement.verdicts().stream()
        .filter(each -> each.outcome() == Outcome.INCONCLUSIVE)
        .map(each -> "inconclusive: " + each.words())
        .limit(1)
        .forEach(remarks::add);
    judgement.verdicts().stream()
        .filter(each ->
            each.outcome() == Outcome.FAIL
                ? failure.concernsFeature() || harms.stream().allMatch(Harm.AT_RISK::equals)
                : each.outcome() == Outcome.PASS && WITH_FIGURES.contains(each.promise()))
        .map(Verdict::words)
        .forEach(remarks::add);
    double lag = failure == StandardFailure.LAGGING_REPLICATION ? objective.lag() : 0;
    if (outage.isPresent() && worst.isPresent() && outage.get() > worst.get() + lag) {
      remarks.add("the outage is longer than the settings explain; see the page of the run");
    }
    safety.overload().map(Overload::explanation).ifPresent(remarks::add);
    return new FailureResult(
        failure,
        folder,
        harms.contains(Harm.MISROUTED) || harms.contains(Harm.AT_RISK)
            ? Outcome.FAIL
            : judgement.outcome(),
        List.copyOf(harms),
        outage,
        Optional.of(true).filter(_ -> writesOut.isLowerBound()),
        worst,
        lost,
        Optional.of(true).filter(_ -> safety.lostWrites().isLowerBound()),
        split,
        recovered(),
        commitTime(),
        run.evidence()
            .of(Event.ProxyTotals.class)
            .flatMap(totals -> Stream.ofNullable(totals.counters().get("scur")))
            .max(Long::compare),
        timings,
        remarks,
        safety.notTested(),
        gap());
  }

  private boolean hasNoRoute() {
    return run.evidence().hasNoted(new NotedFact.WritesDoNotPass());
  }

  private Optional<FailureResult.Gap> gap() {
    if (hasNoRoute()) {
      return Optional.of(FailureResult.Gap.NO_ROUTE);
    }
    if (judgement.verdicts().stream().noneMatch(each -> each.outcome() == Outcome.INCONCLUSIVE)) {
      return Optional.empty();
    }
    return Optional.of(
        run.evidence().of(Event.FaultMarked.class).anyMatch(mark -> mark.has(Reason.NO_VOLUME))
            ? FailureResult.Gap.NO_VOLUME
            : FailureResult.Gap.OTHER);
  }

  private boolean areTimingsKnown(Timings timings) {
    RunDescription description = run.evidence().run();
    return description.agentTiming().containsKey("ttl")
        && (description.proxies().isEmpty() || timings.checks().isPresent());
  }

  private static Optional<Double> boxed(ObservedFact fact) {
    return fact.value().stream().boxed().findFirst();
  }

  private Set<Harm> brokenPromises() {
    Set<Harm> harms = EnumSet.noneOf(Harm.class);
    for (var harm :
        List.of(
            Map.entry("acknowledged-writes-lost", Harm.LOST_WRITES),
            Map.entry("leaders-at-once", Harm.TWO_PRIMARIES),
            Map.entry("writes-refused", Harm.MISROUTED),
            Map.entry("writes-out", Harm.TOO_SLOW),
            Map.entry("requests-failed", Harm.FAILED_REQUESTS),
            Map.entry("backup-restores", Harm.NOT_RESTORABLE),
            Map.entry("changes-delivered", Harm.MISSED_CHANGES),
            Map.entry("alert-fires", Harm.NO_ALERT),
            Map.entry("alerts-resolve", Harm.NO_ALERT),
            Map.entry("leader-changes", Harm.FALSE_FAILOVER),
            Map.entry("old-sessions-closed", Harm.HANGING_SESSIONS))) {
      if (isBroken(harm.getKey())) {
        harms.add(harm.getValue());
      }
    }
    return harms;
  }

  private boolean isBroken(String promise) {
    return judgement.verdicts().stream()
        .anyMatch(each -> each.promise().equals(promise) && each.outcome() == Outcome.FAIL);
  }

  private Stream<Event.StepEnded> ended(String verb) {
    return run.evidence()
        .of(Event.StepStarted.class)
        .filter(step -> step.verb().equals(Optional.of(verb)))
        .flatMap(step -> steps.stream().filter(end -> end.index() == step.index()));
  }

  private boolean isBlocked() {
    return hasNoRoute()
        || (isBroken(StepsCompleted.PROMISE) && ended("expect").anyMatch(Event.StepEnded::failed));
  }

  private Optional<Boolean> recovered() {
    return ended(Event.StepStarted.SETTLE)
        .filter(_ -> !hasNoRoute())
        .filter(end -> end.done() || (end.failed() && isBroken(StepsCompleted.PROMISE)))
        .findFirst()
        .map(Event.StepEnded::done);
  }

  private Stream<Event.ClientOperation> writesBeforeFault() {
    long faultNs =
        run.faults().stream()
            .filter(fault -> !fault.fault().equals("reconfigure"))
            .mapToLong(FaultSpan::askedNs)
            .min()
            .orElse(0);
    return run.operations().stream()
        .filter(write -> Run.isPrimaryWrite(write) && write.atNs() < faultNs);
  }

  private Optional<Double> commitTime() {
    List<Long> times =
        writesBeforeFault().filter(Run::isServed).toList().reversed().stream()
            .limit(2 * RecoveryObjective.WRITES_PER_SECOND)
            .map(write -> write.atNs() - write.sentNs())
            .sorted()
            .toList();
    return times.stream().skip(times.size() / 2).findFirst().map(time -> time / 1e9);
  }
}
