package dev.ordeal.analysis;

import static java.util.stream.Collectors.joining;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Reach;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * An outage that still lasted when the steps of a scenario ended, at which point Ordeal heals every
 * fault. The run does not show whether, or when, the cluster would have ended it.
 */
public final class OutageAtHealing {
  /** A successor that has led for longer without serving clients may have needed the healing. */
  private static final long TAKEOVER_NS = 3_000_000_000L;

  /** Acknowledgements that were on their way may follow a fault in the last step. */
  private static final long IN_FLIGHT_NS = 100_000_000;

  /** A shorter pause is an outage only if a write failed in it. */
  private static final long LEAST_PAUSE_NS = 1_000_000_000;

  /** A standby confirms commits before a sample shows that it streams. */
  private static final long SAMPLE_DELAY_NS = 500_000_000;

  private static final int INTERMITTENT_SECONDS = 3;

  private OutageAtHealing() {}

  /**
   * The reason why the time without writes is a lower limit; empty without such an outage among
   * those that {@code counts} accepts.
   */
  public static Optional<String> explain(Run run, Predicate<Outage> counts) {
    return run.startOf(Phase.HEAL)
        .flatMap(healNs ->
            Outage.longest(
                    run,
                    outage ->
                        isDuring(outage, healNs)
                            && counts.test(outage)
                            && isNoticeable(run, outage))
                .flatMap(outage -> cure(run, outage, healNs)))
        .map(names ->
            "writes resumed only after the last step, when Ordeal healed "
                + names
                + advice(run, "they resume without that, end with `expect: { writes: flowing }`"));
  }

  /** The same for any period in which clients were not served. */
  public static Optional<String> explain(Run run, long fromNs, long toNs) {
    var outage = new Outage(fromNs, toNs, true, run.leaders().at(toNs), List.of());
    return run.startOf(Phase.HEAL)
        .filter(healNs -> isDuring(outage, healNs))
        .flatMap(healNs -> cure(run, outage, healNs))
        .map(names ->
            "clients were served again only after the last step, when Ordeal healed "
                + names
                + advice(run, "they are without that, end with a longer `wait`"));
  }

  /** A step that is not done ends the steps, so that it is of no use to add one. */
  private static String advice(Run run, String clause) {
    long healNs = run.startOf(Phase.HEAL).orElseThrow();
    return run.evidence()
            .of(Event.StepEnded.class)
            .anyMatch(end -> !end.done() && end.atNs() <= healNs)
        ? ""
        : "; to see whether " + clause;
  }

  private static boolean isDuring(Outage outage, long healNs) {
    return outage.fromNs() <= healNs + IN_FLIGHT_NS && healNs < outage.toNs();
  }

  /** What the final healing undid, if the outage may have needed that to end. */
  private static Optional<String> cure(Run run, Outage outage, long healNs) {
    List<FaultSpan> healed =
        run.faults().stream()
            .filter(fault -> fault.appliedNs().filter(at -> at <= healNs).isPresent())
            .filter(fault -> fault.healedNs().filter(at -> at >= healNs).isPresent())
            .filter(fault -> wasHealedAfterSteps(run, fault, healNs))
            .toList();
    List<String> undone =
        run.evidence()
            .noted(NotedFact.class)
            .flatMap(fact ->
                switch (fact) {
                  case NotedFact.CommandsUndone _ -> Stream.of("the effects of commands");
                  case NotedFact.LongQueriesEnded _ -> Stream.of("the effects of `long-query`");
                  default -> Stream.<String>empty();
                })
            .toList();
    String names =
        Stream.concat(healed.stream().map(fault -> "`" + fault.words() + "`"), undone.stream())
            .collect(joining(" and "));
    return Optional.of(names)
        .filter(_ -> !names.isEmpty() && outage.ended() && outage.lengthNs() > 0)
        .filter(_ -> !undone.isEmpty() || !wasReplaced(run, outage, healNs, healed));
  }

  /**
   * Whether the healing concerned only a leader that had just been replaced, and whose successor
   * did not need it as a standby.
   */
  private static boolean wasReplaced(Run run, Outage outage, long healNs, List<FaultSpan> healed) {
    Optional<String> next = run.leaders().at(healNs);
    // Writes may pause again just after a takeover, while a proxy still tries the old leader too.
    Optional<Span> replaced =
        run.leaders()
            .lastUpTo(outage.fromNs())
            .filter(span -> !next.equals(Optional.of(span.node())))
            .or(() -> run.leaders().lastUpTo(healNs - TAKEOVER_NS));
    return replaced
        .map(Span::node)
        .filter(old -> next.isPresent() && next.equals(outage.backAt()) && !old.equals(next.get()))
        .filter(old -> healed.stream().allMatch(fault -> fault.concernsOnly(old)))
        .filter(_ -> !next.equals(run.leaders().at(healNs - TAKEOVER_NS)))
        .filter(old -> wasSeenNotToStream(run, old, healNs, outage.toNs()))
        .isPresent();
  }

  /**
   * False unless the samples reach the end of the period. Only a server that is not back yet may be
   * silent.
   */
  private static boolean wasSeenNotToStream(Run run, String node, long fromNs, long toNs) {
    List<Event.ServerSample> samples =
        run.evidence()
            .of(Event.ServerSample.class)
            .filter(sample -> sample.node().equals(node) && fromNs <= sample.atNs())
            .filter(sample -> sample.sentNs() <= toNs + SAMPLE_DELAY_NS)
            .toList();
    return samples.stream().anyMatch(sample -> toNs <= sample.atNs())
        && samples.stream()
            .dropWhile(sample -> sample.reach() != Reach.ANSWERED)
            .noneMatch(sample -> sample.streaming().orElse(sample.reach() == Reach.SILENT));
  }

  /** By the order of events: in simulation, the last step and the healing share an instant. */
  private static boolean wasHealedAfterSteps(Run run, FaultSpan fault, long healNs) {
    return run.evidence().events().reversed().stream()
        .takeWhile(event ->
            !(event instanceof Event.PhaseStarted start
                && start.phase() == Phase.HEAL
                && start.atNs() == healNs))
        .anyMatch(event ->
            event instanceof Event.FaultMarked mark
                && mark.id() == fault.id()
                && mark.mark() == FaultMark.HEALED);
  }

  private static boolean isNoticeable(Run run, Outage outage) {
    if (outage.lengthNs() >= LEAST_PAUSE_NS) {
      return true;
    }
    return !wasIntermittent(run, outage)
        && !dueIn(run, outage.fromNs(), outage.toNs())
            .allMatch(write ->
                Run.isServed(write) || (wasSkipped(write) && followsRecovery(run, outage)));
  }

  private static Stream<Event.ClientOperation> dueIn(Run run, long fromNs, long toNs) {
    return run.writes().stream()
        .filter(write -> fromNs <= write.scheduledNs() && write.scheduledNs() < toNs);
  }

  /**
   * Whether each of the seconds before a short pause had both served and failed writes, as under
   * overload. Such pauses have then been ending without any healing, unless a new fault has caused
   * this one.
   */
  private static boolean wasIntermittent(Run run, Outage pause) {
    long sinceNs = pause.fromNs() - INTERMITTENT_SECONDS * LEAST_PAUSE_NS;
    return run.faults().stream()
            .allMatch(fault -> fault.appliedNs().orElse(fault.askedNs()) < sinceNs)
        && LongStream.range(0, INTERMITTENT_SECONDS)
            .map(before -> pause.fromNs() - before * LEAST_PAUSE_NS)
            .allMatch(toNs ->
                dueIn(run, toNs - LEAST_PAUSE_NS, toNs).map(Run::isServed).distinct().count() == 2);
  }

  private static boolean wasSkipped(Event.ClientOperation write) {
    return write.error().equals(Optional.of(Event.ClientOperation.NOT_SENT));
  }

  /** Clients that log in again after an outage skip writes, although the cluster serves them. */
  private static boolean followsRecovery(Run run, Outage pause) {
    long lastFaultNs = run.faults().stream().mapToLong(FaultSpan::askedNs).max().orElseThrow();
    return Outage.longest(
            run,
            earlier ->
                earlier.toNs() <= pause.fromNs()
                    && earlier.toNs() > Math.max(lastFaultNs, pause.fromNs() - LEAST_PAUSE_NS))
        .filter(earlier -> earlier.lengthNs() >= LEAST_PAUSE_NS)
        .isPresent();
  }
}
