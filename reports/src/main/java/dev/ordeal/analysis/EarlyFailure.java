package dev.ordeal.analysis;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Recognizes the failure of a leader's whole node soon after it had taken over.
 *
 * @param takenNs when it had taken the leader key
 * @param atNs the instant of the fault
 */
public record EarlyFailure(String node, long takenNs, long atNs) {
  /**
   * After other faults and operations the node is still there, and must stay the leader or switch
   * over.
   */
  private static final Set<String> FAILURES = Set.of("power-off", "kill", "stop", "pause");

  /** How long the node had been the leader. */
  public long ledNs() {
    return atNs - takenNs;
  }

  /**
   * The first one in {@code outage}, or just before it, of a node that had been the leader for less
   * than {@code lessThanNs}. The first leader of a run never counts: it took over before the run.
   */
  public static Optional<EarlyFailure> in(Outage outage, Run run, long lessThanNs) {
    List<Span> terms = run.leaders().spans();
    return IntStream.range(1, terms.size())
        .mapToObj(terms::get)
        .filter(term -> outage.fromNs() - term.fromNs() < lessThanNs)
        .flatMap(term ->
            run.faults().stream()
                .filter(fault -> isFailureOf(term.node(), fault))
                .map(FaultSpan::startNs)
                .map(at -> new EarlyFailure(term.node(), term.fromNs(), at)))
        .filter(early -> early.ledNs() >= 0 && early.ledNs() < lessThanNs)
        .filter(early -> early.atNs() <= outage.toNs())
        .min(Comparator.comparingLong(EarlyFailure::atNs));
  }

  private static boolean isFailureOf(String node, FaultSpan fault) {
    return FAILURES.contains(fault.fault()) && fault.targets().contains(node);
  }
}
