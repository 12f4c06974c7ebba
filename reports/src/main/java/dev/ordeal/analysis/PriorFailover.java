package dev.ordeal.analysis;

import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.world.DurationText;
import java.util.Optional;

/**
 * A failover during the steps that began before any fault or command, so that the scenario did not
 * cause it.
 *
 * @param node the leader that was replaced
 * @param atNs when it stopped committing or lost the leader key
 */
public record PriorFailover(String node, long atNs) {
  /** Empty too if the run has no fault. */
  public static Optional<PriorFailover> of(Run run) {
    if (run.faults().isEmpty()) {
      return Optional.empty();
    }
    long actedNs =
        run.evidence()
            .of(Event.CommandEnded.class)
            .mapToLong(Event.CommandEnded::startedNs)
            .reduce(run.faults().getFirst().askedNs(), Math::min);
    long stepsNs = run.startOf(Phase.FAULTS).orElse(actedNs);
    return run.leaders().handovers().stream()
        .filter(handover -> handover.to().fromNs() >= stepsNs)
        .findFirst()
        .map(handover ->
            new PriorFailover(handover.from().node(), endOfService(run, handover.from())))
        .filter(failover -> failover.atNs < actedNs);
  }

  /** The first failed test write after the last successful one, or else the loss of the key. */
  private static long endOfService(Run run, Span term) {
    long endNs = term.toNs();
    for (var probe : run.evidence().list(Event.CommitProbe.class).reversed()) {
      if (probe.node().equals(term.node()) && probe.atNs() <= term.toNs()) {
        if (probe.result() == CommitResult.COMMITTED) {
          return endNs;
        }
        endNs = probe.atNs();
      }
    }
    return term.toNs();
  }

  /** A clause that begins with the node's name. */
  public String words() {
    return "%s stopped serving as the leader at %s, before the first fault, so the scenario did not cause that failover"
        .formatted(node, DurationText.seconds(atNs));
  }
}
