package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.election.Eligibility;
import dev.ordeal.agent.policy.election.Switchovers;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Rule;
import java.util.List;
import java.util.Optional;

/**
 * Patroni has no such rule. A server with a full disk still answers and passes every proxy check,
 * but cannot commit anything that needs a new page. A switchover keeps the committed writes; after
 * a PANIC for lack of WAL space there is no running server to hand over from.
 */
public final class DiskFull extends Rule {
  DiskFull() {
    super(
        "disk-full",
        "If the primary's disk is full and another node is eligible, request a switchover.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!concerns(seen) || seen.dueRequest().isPresent()) {
      return Optional.empty();
    }
    List<String> eligible =
        seen.answers().stream()
            .filter(answer -> Eligibility.isEligible(seen, answer))
            .map(PeerAnswer::name)
            .toList();
    return Switchovers.anyStreams(seen, eligible)
        ? decide(
            "requesting a switchover because the disk of the primary is full",
            new Action.AskForSwitchover())
        : Optional.empty();
  }

  /** Whether this rule needs the answers of other members. */
  public static boolean concerns(Observation seen) {
    return seen.leads()
        && seen.server().isPrimary()
        && seen.server().data().diskFull()
        && !seen.settings().paused();
  }
}
