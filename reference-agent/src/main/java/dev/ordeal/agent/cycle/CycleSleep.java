package dev.ordeal.agent.cycle;

import static dev.ordeal.agent.policy.model.Comparables.max;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The sleep between two cycles; handles the events that arrive during it.
 *
 * @param promotionBackoff how long a node stays out of the leader race after a failed promotion
 * @param stopped whether the agent has stopped
 */
record CycleSleep(
    AgentParts parts,
    AgentState agentState,
    AgentRequests requests,
    Mailbox<WakeReason> wakes,
    Supplier<Duration> promotionBackoff,
    BooleanSupplier stopped) {
  private static final Set<String> IGNORED_KEYS =
      Set.of("status", "optime/leader", "released", "acquired");

  /**
   * Sleeps until {@code next} or an event that needs a new cycle.
   *
   * @return the events that need one, which is none if only the time has come
   */
  List<WakeReason> await(Moment next) {
    List<WakeReason> reasons = new ArrayList<>();
    while (true) {
      // Once a cycle is due, it covers all other events that have arrived too.
      boolean isDue = !reasons.isEmpty() || stopped.getAsBoolean();
      Duration left = isDue ? Duration.ZERO : next.since(parts.world().monotonic());
      Optional<WakeReason> wake = wakes.take(max(left, Duration.ZERO));
      if (wake.isEmpty()) {
        return reasons;
      }
      wake.filter(this::needsCycle).ifPresent(reasons::add);
    }
  }

  private boolean needsCycle(WakeReason wake) {
    return switch (wake) {
      case WakeReason.StoreChanged(String key) -> {
        if (key.equals(Ballot.KEY)) {
          agentState.remember(memory -> memory.withBallotChanged(parts.world().monotonic()));
        }
        yield !isIgnored(key);
      }
      case WakeReason.ServerEnded() -> {
        requests.serverEnded();
        yield true;
      }
      case WakeReason.JobEnded(Job job, Optional<Job.Failure> failure) -> {
        jobEnded(job, failure);
        yield true;
      }
      case WakeReason.JobReplaced(Job job) -> {
        requests.jobEnded(job, Optional.of("overtaken"));
        yield false;
      }
      case WakeReason.LeaseChanged(), WakeReason.ContactChanged(), WakeReason.Requested() -> true;
    };
  }

  /** Positions change with every write, and the leader key itself announces a change of owner. */
  private boolean isIgnored(String key) {
    return IGNORED_KEYS.contains(key) || key.startsWith("members/");
  }

  private void jobEnded(Job job, Optional<Job.Failure> failure) {
    Moment eligibleAgain = parts.world().monotonic().plus(promotionBackoff.get());
    agentState.rememberEndOfJob(memory ->
        failure
            .map(how -> MemoryUpdate.afterFailure(memory, job, how, eligibleAgain))
            .orElseGet(() -> MemoryUpdate.afterSuccess(memory, job)));
    requests.jobEnded(job, failure.map(Job.Failure::why));
    failure.ifPresent(how -> parts.log().error(job.what() + " failed: " + how.why()));
  }
}
