package dev.ordeal.checks;

import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.OutageAtHealing;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Holds if every idle client that lost its session was served again at most {@code within} after
 * the fault. That is the first fault between its last answer and its failure, or else the latest
 * before that, so a client that a login storm interrupts once more counts from the same fault. The
 * time includes the client's pause until its next query, at which it notices the loss.
 *
 * <p>Inconclusive if not all clients had a session before the first step, or if the state of some
 * is unknown at the end.
 */
public record ClientsServedAgain(Duration within) implements Check {
  private static final long SECOND_NS = 1_000_000_000;

  public ClientsServedAgain {
    PromiseBounds.positive("clients-served-again", within);
  }

  /** The longest wait of one client. */
  private record Wait(Event.ClientInterrupted event, long sinceNs) {
    long nanos() {
      return event.atNs() - sinceNs;
    }
  }

  @Override
  public String bound() {
    return "within " + DurationText.of(within);
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    findings.needFault();
    long firstFault = run.firstFaultNs().orElse(Long.MAX_VALUE);
    List<Event.ClientInterrupted> events =
        run.evidence()
            .of(Event.ClientInterrupted.class)
            .filter(each -> each.atNs() >= firstFault)
            .toList();
    Map<Integer, Wait> longest = new TreeMap<>();
    for (Event.ClientInterrupted event : events) {
      longest.merge(
          event.client(),
          new Wait(event, since(run, event)),
          BinaryOperator.maxBy(Comparator.comparingLong(Wait::nanos)));
    }
    List<Wait> waits =
        longest.values().stream().sorted(Comparator.comparingLong(Wait::nanos)).toList();
    long unserved = events.stream().filter(each -> !each.servedAgain()).count();
    judgeCounts(run, findings);
    List<Wait> late = waits.stream().filter(wait -> wait.nanos() > within.toNanos()).toList();
    if (!late.isEmpty()) {
      Wait last = late.getLast();
      findings.tooSlow(unserved == 0 ? last.nanos() : Long.MAX_VALUE, within);
      findings.violation(
          "%d of %d interrupted clients were not served again %s; %s %s after the fault"
              .formatted(
                  late.size(),
                  waits.size(),
                  bound(),
                  last.event.servedAgain()
                      ? "the last was served"
                      : "one was still failing with " + last.event.error(),
                  DurationText.of(last.nanos())),
          List.of(),
          last.sinceNs,
          last.event.atNs());
    }
    // A client notices the loss only at its next query, so the first one after each fault counts.
    events.stream()
        .collect(Collectors.toMap(each -> since(run, each), Event::atNs, Math::min, TreeMap::new))
        .forEach((faultNs, servedNs) ->
            OutageAtHealing.explain(run, faultNs, servedNs)
                .map(CheckText::sentence)
                .ifPresent(findings::gap));
    findings.figure("interrupted clients", waits.size(), "1");
    if (unserved > 0) {
      findings.gap(unserved + " clients were still waiting when the run ended");
      findings.figure("never served again", unserved, "1");
      findings.harmSeconds("longest wait so far", waits.getLast().nanos());
    } else if (!waits.isEmpty()) {
      addDistribution(waits, findings);
    }
    addLogins(events, findings);
    return findings.verdict(
        waits.isEmpty()
            ? "No idle client lost its session"
            : "All %d interrupted clients were served again, the last after %s"
                .formatted(waits.size(), DurationText.of(waits.getLast().nanos())));
  }

  private static long since(Run run, Event.ClientInterrupted event) {
    List<Long> faults =
        run.faults().stream()
            .map(FaultSpan::askedNs)
            .filter(at -> at <= Math.max(event.failedNs(), run.firstFaultNs().orElseThrow()))
            .toList();
    return faults.stream()
        .filter(at -> at >= event.lastServedNs())
        .findFirst()
        .orElse(faults.getLast());
  }

  private static void judgeCounts(Run run, Findings findings) {
    List<Event.IdleClients> counts = run.evidence().of(Event.IdleClients.class).toList();
    if (counts.size() < 2) {
      findings.gap("The idle clients were not counted before and after the steps");
      return;
    }
    Event.IdleClients first = counts.getFirst();
    Event.IdleClients last = counts.getLast();
    if (first.served() < first.clients()) {
      findings.gap(
          "Only %d of %d idle clients had a session before the first step"
              .formatted(first.served(), first.clients()));
    }
    if (last.served() < last.clients()) {
      findings.gap(
          "Only %d of %d idle clients were served after the faults had been healed"
              .formatted(last.served(), last.clients()));
    }
  }

  private static void addDistribution(List<Wait> sorted, Findings findings) {
    findings.seconds("first served again", sorted.getFirst().nanos());
    for (int percent : List.of(50, 90, 99)) {
      findings.seconds(
          "p" + percent + " served again",
          sorted.get(Math.ceilDiv(sorted.size() * percent, 100) - 1).nanos());
    }
    findings.harmSeconds("last served again", sorted.getLast().nanos());
  }

  private static void addLogins(List<Event.ClientInterrupted> events, Findings findings) {
    Map<Long, Long> bySecond =
        events.stream()
            .filter(Event.ClientInterrupted::servedAgain)
            .collect(Collectors.groupingBy(each -> each.atNs() / SECOND_NS, Collectors.counting()));
    long succeeded = bySecond.values().stream().mapToLong(count -> count).sum();
    findings.figure(
        "failed logins",
        events.stream().mapToLong(Event.ClientInterrupted::logins).sum() - succeeded,
        "1");
    findings.figure(
        "most logins in a second", bySecond.values().stream().max(Long::compare).orElse(0L), "1");
  }
}
