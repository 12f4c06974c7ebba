package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.time.Duration;
import java.util.Optional;

/**
 * The kernel of a frozen source keeps its connections open. A source that still sends data, or
 * still runs as a member, is not given up: it may be waiting for a checkpoint.
 */
final class SourceGone extends Rule {
  SourceGone() {
    super(
        "source-gone",
        "Cancel a copy or rewind that makes no progress for ttl (at least 5 s) if its source no"
            + " longer runs as a member and another member is the leader.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    Duration timeout = JobStalled.timeout(seen.settings());
    boolean stalled =
        seen.fromServer()
            .stall()
            .filter(stall -> !seen.now().isBefore(stall.since().plus(timeout)))
            .isPresent();
    Optional<String> leader = seen.otherLeader().filter(Member::hasAddress).map(Member::name);
    if (!stalled || !seen.storeReachable() || leader.isEmpty()) {
      return Optional.empty();
    }
    return seen.job()
        .flatMap(Job::source)
        .filter(source -> !source.equals(leader.get()))
        .filter(source -> seen.store().member(source).filter(Member::isRunning).isEmpty())
        .flatMap(source ->
            decide(
                "canceling the copy or rewind from "
                    + source
                    + ": it has made no progress for "
                    + timeout.toSeconds()
                    + " s",
                new Action.CancelCopy()));
  }
}
