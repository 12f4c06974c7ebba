package dev.ordeal.analysis;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Views;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The analysis of a run's events, computed once for all checks and pages.
 *
 * @param endNs the last instant of the evidence
 * @param ended how the run ended; empty if the evidence is incomplete
 */
public record Run(
    Evidence evidence,
    long endNs,
    Optional<Event.RunEnded> ended,
    Leaders leaders,
    List<FaultSpan> faults,
    List<WriteSpan.Commit> commits,
    List<WriteSpan> writeSpans,
    List<Event.ClientOperation> operations,
    Silences silences) {
  /** The path of clients that go through the proxy's primary port. */
  public static final String PRIMARY = Event.PRIMARY;

  /** The path of clients that go through the proxy's replica port. */
  public static final String REPLICAS = Event.REPLICAS;

  private static final Function<Evidence, Run> ANALYSIS = Run::analyze;

  private static final Function<Evidence, List<Event.ClientOperation>> WRITES =
      evidence -> Views.filter(evidence.list(Event.ClientOperation.class), Run::isPrimaryWrite);

  // Concurrent tasks record events, each slightly after the event's instant.
  private static final Function<Evidence, List<Event.ClientOperation>> ACKNOWLEDGED =
      evidence ->
          Views.sort(
              Views.filter(evidence.once(WRITES), o -> o.outcome() == ClientOutcome.OK),
              Event::atNs);

  private static final Function<Evidence, SortedMap<String, List<Event.ServerSample>>> SERVERS =
      evidence ->
          Views.group(
              Views.sort(evidence.list(Event.ServerSample.class), Event::atNs),
              Event.ServerSample::node);

  public static Run of(Evidence evidence) {
    return evidence.once(ANALYSIS);
  }

  private static Run analyze(Evidence evidence) {
    long endNs = evidence.events().stream().mapToLong(Event::atNs).max().orElse(0);
    List<WriteSpan.Commit> commits = WriteSpan.commits(evidence);
    return new Run(
        evidence,
        endNs,
        evidence.of(Event.RunEnded.class).reduce((first, second) -> second),
        Leaders.of(evidence, endNs),
        FaultSpan.of(evidence),
        commits,
        WriteSpan.of(evidence, commits),
        evidence.list(Event.ClientOperation.class),
        new Silences(evidence));
  }

  /** Whether the operation is a write through the proxy's primary port. */
  public static boolean isPrimaryWrite(Event.ClientOperation operation) {
    return operation.path().equals(PRIMARY) && WriteSpan.isWrite(operation.kind());
  }

  /** Whether it succeeded; a compare-and-set that found another value did. */
  public static boolean isServed(Event.ClientOperation operation) {
    return operation.outcome() == ClientOutcome.OK
        || operation.error().equals(Optional.of(Event.ClientOperation.MISMATCH));
  }

  /** Successful operations of one kind and path. */
  public List<Event.ClientOperation> answered(String path, OperationKind kind) {
    return Views.filter(
        operations,
        o -> o.outcome() == ClientOutcome.OK && o.kind() == kind && o.path().equals(path));
  }

  /**
   * Writes that were acknowledged through the proxy's primary port, in order of acknowledgement.
   */
  public List<Event.ClientOperation> acknowledgedWrites() {
    return evidence.once(ACKNOWLEDGED);
  }

  /** All writes that were scheduled for the proxy's primary port. */
  public List<Event.ClientOperation> writes() {
    return evidence.once(WRITES);
  }

  /** The samples of the node's server that ended from {@code fromNs} to {@code toNs}, in order. */
  public List<Event.ServerSample> serverSamples(String node, long fromNs, long toNs) {
    return Views.between(
        evidence.once(SERVERS).getOrDefault(node, List.of()), Event::atNs, fromNs, toNs);
  }

  /** The commits that were answered from {@code fromNs} to {@code toNs}, in order. */
  public List<WriteSpan.Commit> commits(long fromNs, long toNs) {
    return Views.between(commits, WriteSpan.Commit::atNs, fromNs, toNs);
  }

  public Optional<Long> startOf(Phase phase) {
    return evidence
        .of(Event.PhaseStarted.class)
        .filter(started -> started.phase() == phase)
        .map(Event.PhaseStarted::atNs)
        .findFirst();
  }

  /** The end of settling: the start of collecting, or else the end of the evidence. */
  public long settledNs() {
    return startOf(Phase.COLLECT).orElse(endNs);
  }

  /** Whether the cluster was seen to recover after the last step. */
  public boolean hasSettled() {
    long settlingNs = startOf(Phase.SETTLE).orElse(Long.MAX_VALUE);
    return evidence
        .of(Event.StepStarted.class)
        .filter(step -> step.atNs() >= settlingNs)
        .anyMatch(step ->
            evidence
                .of(Event.StepEnded.class)
                .anyMatch(end -> end.index() == step.index() && end.done()));
  }

  /** When the first fault was requested. */
  public Optional<Long> firstFaultNs() {
    return faults.stream().map(FaultSpan::askedNs).findFirst();
  }

  /**
   * Since when a fault has been in force that could not be healed; empty if there is none. How long
   * clients and nodes are affected after that says nothing about the environment.
   */
  public Optional<Long> unhealedNs() {
    return evidence
        .of(Event.FaultMarked.class)
        .filter(mark -> mark.mark() == FaultMark.FAILED && isUnhealed(mark.id()))
        .map(Event.FaultMarked::atNs)
        .min(Long::compare);
  }

  private boolean isUnhealed(int fault) {
    return faults.stream()
        .anyMatch(f -> f.id() == fault && f.appliedNs().isPresent() && f.healedNs().isEmpty());
  }

  /** When the last fault was healed; empty if none was. */
  public Optional<Long> lastHealNs() {
    return faults.stream().flatMap(f -> f.healedNs().stream()).max(Long::compare);
  }

  /** The same run, in which the start of the steps counts as the first fault. */
  public Run fromFirstStep() {
    Optional<Long> start = startOf(Phase.FAULTS);
    Stream<FaultSpan> steps =
        start.stream()
            .map(at ->
                new FaultSpan(
                    0, "the first step", List.of(), at, start, start, Optional.empty(), false));
    return with(Stream.concat(steps, faults.stream()));
  }

  /** The same run, in which a refused operation is only a request that had no effect. */
  public Run withoutRefusals() {
    return with(faults.stream().map(fault -> fault.wasRefused() ? fault.withoutFailure() : fault));
  }

  private Run with(Stream<FaultSpan> others) {
    return new Run(
        evidence,
        endNs,
        ended,
        leaders,
        others.toList(),
        commits,
        writeSpans,
        operations,
        silences);
  }
}
