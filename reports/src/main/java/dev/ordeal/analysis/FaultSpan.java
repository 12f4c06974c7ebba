package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.FaultMarked.Reason;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.FaultMark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A fault or an operation of a run, with the instants at which it was requested, applied, seen to
 * take effect and healed.
 *
 * @param wasRefused whether it is an operation that an agent answered with an HTTP status of
 *     failure
 */
public record FaultSpan(
    int id,
    String fault,
    List<String> targets,
    long askedNs,
    Optional<Long> appliedNs,
    Optional<Long> healedNs,
    Optional<String> failure,
    boolean wasRefused) {
  /** Marks the time in which the operator of an observed cluster may cause any fault. */
  public static final String OBSERVATION = "observation";

  public FaultSpan {
    targets = List.copyOf(targets);
  }

  /** All faults and operations of a run, in the order of their requests. */
  static List<FaultSpan> of(Evidence evidence) {
    TreeMap<Integer, List<Event.FaultMarked>> marks = new TreeMap<>();
    evidence
        .of(Event.FaultMarked.class)
        .forEach(mark -> marks.computeIfAbsent(mark.id(), id -> new ArrayList<>()).add(mark));
    return marks.values().stream()
        .map(FaultSpan::of)
        .sorted(Comparator.comparingLong(FaultSpan::askedNs))
        .toList();
  }

  private static FaultSpan of(List<Event.FaultMarked> marks) {
    var first = marks.getFirst();
    List<String> targets =
        marks.stream().flatMap(mark -> mark.targets().stream()).distinct().toList();
    return new FaultSpan(
        first.id(),
        first.fault(),
        targets,
        first.atNs(),
        instant(marks, FaultMark.APPLIED),
        instant(marks, FaultMark.HEALED),
        marks.stream()
            .filter(mark -> mark.mark() == FaultMark.FAILED)
            .map(Event.FaultMarked::words)
            .findFirst(),
        marks.stream().anyMatch(mark -> mark.has(Reason.REFUSED)));
  }

  private static Optional<Long> instant(List<Event.FaultMarked> marks, FaultMark kind) {
    return marks.stream()
        .filter(mark -> mark.mark() == kind)
        .map(Event.FaultMarked::atNs)
        .findFirst();
  }

  /**
   * Whether it was in force at some instant from {@code fromNs} to {@code toNs}, or healed less
   * than {@code graceNs} before.
   */
  public boolean inForce(long fromNs, long toNs, long graceNs) {
    long until = healedNs.map(healed -> healed + graceNs).orElse(Long.MAX_VALUE);
    return askedNs <= toNs && fromNs <= until;
  }

  FaultSpan withoutFailure() {
    return new FaultSpan(id, fault, targets, askedNs, appliedNs, healedNs, Optional.empty(), false);
  }

  /** When it was applied, or else when it was requested. */
  public long startNs() {
    return appliedNs.orElse(askedNs);
  }

  /**
   * When it began to act. A command or a drain does so while it runs, and is marked as applied only
   * afterwards.
   */
  public long firstEffectNs() {
    return List.of("exec", "sql", "drain").contains(fault) ? askedNs : startNs();
  }

  /** {@code power-off node1}; many targets are abbreviated. */
  public String words() {
    return targets.isEmpty() ? fault : fault + " " + TargetText.brief(targets);
  }

  /** Whether a target is {@code member}, a part of it, or one of its links. */
  public boolean concerns(String member) {
    return targets.stream().anyMatch(target -> names(target).contains(member));
  }

  boolean concernsOnly(String member) {
    return concerns(member) && targets.stream().allMatch(target -> names(target).contains(member));
  }

  private static List<String> names(String target) {
    return List.of(target.split("[ /:]|->"));
  }
}
