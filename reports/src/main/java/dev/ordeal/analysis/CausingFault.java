package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.RunDescription;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The fault that is blamed for a period of degraded service: the latest one before it that was not
 * seen to be harmless.
 *
 * @param atNs when it began to act
 * @param alternative an earlier fault that may be the cause as well
 */
public record CausingFault(FaultSpan fault, long atNs, Optional<FaultSpan> alternative) {
  /** Failures that follow a fault this soon are its effect. */
  private static final long AT_ONCE_NS = 1_000_000_000;

  /**
   * @param run has at least one fault
   * @param recoveredNs when service last recovered; faults before that have had their effect
   */
  static CausingFault of(Run run, long onsetNs, long recoveredNs) {
    List<FaultSpan> before =
        run.faults().stream().filter(fault -> fault.askedNs() <= onsetNs).toList();
    FaultSpan latest = before.isEmpty() ? run.faults().getFirst() : before.getLast();
    // A lease may still expire after the fault was healed.
    long ttlNs = Math.round(run.evidence().run().agentTiming().getOrDefault("ttl", 0.0) * 1e9);
    List<FaultSpan> suspects =
        before.stream()
            .filter(fault -> fault.equals(latest) || fault.inForce(onsetNs, onsetNs, ttlNs))
            .filter(fault -> !isHarmless(run, fault, onsetNs))
            .toList();
    FaultSpan cause = suspects.isEmpty() ? latest : suspects.getLast();
    // A switchover or a command has its effect before it is marked as applied.
    long atNs = cause.startNs() <= onsetNs ? cause.startNs() : cause.askedNs();
    return new CausingFault(
        cause,
        atNs,
        suspects.stream()
            .filter(fault -> !fault.equals(cause) && fault.askedNs() >= recoveredNs)
            .findFirst()
            .filter(_ -> onsetNs - atNs > AT_ONCE_NS));
  }

  /** Whether it concerns only the store, all of whose members went on accepting writes. */
  private static boolean isHarmless(Run run, FaultSpan fault, long onsetNs) {
    RunDescription members = run.evidence().run();
    List<Reach> answers =
        run.evidence()
            .of(Event.StoreProbe.class)
            .filter(probe -> fault.startNs() <= probe.sentNs() && probe.sentNs() <= onsetNs)
            .map(Event.StoreProbe::reach)
            .distinct()
            .toList();
    return members.storeMembers().stream().anyMatch(fault::concerns)
        && Stream.concat(members.nodes().stream(), members.proxies().stream())
            .noneMatch(fault::concerns)
        && answers.equals(List.of(Reach.ANSWERED));
  }
}
