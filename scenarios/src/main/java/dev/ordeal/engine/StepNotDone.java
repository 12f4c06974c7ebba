package dev.ordeal.engine;

import dev.ordeal.analysis.PriorFailover;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.NotedFact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A part of a scenario that did not happen: a fault that found no target, had no effect or could
 * not be healed, a refused operation, a skipped step, or a failover that had begun before its
 * fault. Later expectations may depend on it.
 *
 * @param sinceNs from when on the run deviated from its scenario
 * @param atNs when the deviation was detected
 * @param isSkipped whether the scenario allows for it
 * @param detail what did not happen, and why
 */
record StepNotDone(
    long sinceNs, long atNs, boolean isSkipped, List<String> targets, String detail) {
  StepNotDone {
    targets = List.copyOf(targets);
  }

  /** All deviations of a run in chronological order. */
  static List<StepNotDone> in(Run run) {
    Evidence evidence = run.evidence();
    Stream<StepNotDone> failover =
        PriorFailover.of(run).stream()
            .map(prior ->
                new StepNotDone(
                    prior.atNs(), prior.atNs(), false, List.of(prior.node()), prior.words()));
    Stream<StepNotDone> steps =
        evidence
            .of(Event.Note.class)
            .filter(note -> note.states(NotedFact.StepSkipped.class))
            .map(note -> new StepNotDone(note.atNs(), note.atNs(), true, List.of(), note.words()));
    return Stream.of(faults(evidence).stream().flatMap(Marked::notDone), steps, failover)
        .flatMap(deviations -> deviations)
        .sorted(Comparator.comparingLong(StepNotDone::atNs))
        .toList();
  }

  /**
   * Failures of faults that were still in force at that time because Ordeal could not heal them.
   */
  static List<StepNotDone> unhealed(Evidence evidence, long atNs) {
    return faults(evidence).stream()
        .filter(fault -> fault.isInForce(atNs))
        .flatMap(Marked::notDone)
        .toList();
  }

  private static List<Marked> faults(Evidence evidence) {
    var marks = new TreeMap<Integer, List<Event.FaultMarked>>();
    evidence
        .of(Event.FaultMarked.class)
        .forEach(mark -> marks.computeIfAbsent(mark.id(), _ -> new ArrayList<>()).add(mark));
    return marks.values().stream().map(Marked::new).toList();
  }

  /** All marks of one fault or operation. */
  private record Marked(List<Event.FaultMarked> marks) {
    Stream<StepNotDone> notDone() {
      if (first(FaultMark.FAILED).isEmpty() && first(FaultMark.APPLIED).isEmpty()) {
        return first(FaultMark.HEALED).map(mark -> of(mark, true)).stream();
      }
      return marks.stream()
          .filter(mark -> mark.mark() == FaultMark.FAILED)
          .map(mark -> of(mark, false));
    }

    private StepNotDone of(Event.FaultMarked why, boolean isSkipped) {
      Event.FaultMarked request = marks.getFirst();
      // A fault with an observed effect happened as written; only its healing failed.
      boolean hadEffect =
          first(FaultMark.SEEN_TO_BITE).filter(seen -> seen.atNs() <= why.atNs()).isPresent();
      return new StepNotDone(
          hadEffect ? why.atNs() : request.atNs(),
          why.atNs(),
          isSkipped,
          why.targets(),
          name(request) + ": " + why.words());
    }

    /** Without a resolved target, the text of the step identifies the fault. */
    private static String name(Event.FaultMarked request) {
      if (!request.targets().isEmpty()) {
        return request.fault() + " of " + String.join(", ", request.targets());
      }
      return request.words().isEmpty() ? request.fault() : "`" + request.words() + "`";
    }

    boolean isInForce(long atNs) {
      return first(FaultMark.APPLIED).isPresent()
          && first(FaultMark.HEALED).filter(healed -> healed.atNs() <= atNs).isEmpty();
    }

    private Optional<Event.FaultMarked> first(FaultMark wanted) {
      return marks.stream().filter(mark -> mark.mark() == wanted).findFirst();
    }
  }
}
