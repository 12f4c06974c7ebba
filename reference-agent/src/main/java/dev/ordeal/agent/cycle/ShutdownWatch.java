package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Progress;
import dev.ordeal.agent.policy.rules.JobStalled;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;

/**
 * Does for the stop of the server what the cycles, which have ended, did for a job: keeps the lease
 * renewed, so that the guardian does not kill a slow shutdown, and interrupts a leader's shutdown
 * if it stalls or the key is lost.
 */
final class ShutdownWatch {
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final AgentParts parts;
  private final LeaseKeeper keeper;
  private final Duration stallTimeout;
  private final boolean leads;
  private volatile boolean ended;

  ShutdownWatch(AgentParts parts, LeaseKeeper keeper, DynamicSettings settings, boolean leads) {
    this.parts = parts;
    this.keeper = keeper;
    this.stallTimeout = JobStalled.timeout(settings);
    this.leads = leads;
  }

  /** Runs {@code stop}, and watches it for at most {@code limit}. */
  void during(Runnable stop, Duration limit, TaskGroup group) {
    group.spawn("watch the shutdown", () -> watch(limit));
    try {
      stop.run();
    } finally {
      ended = true;
    }
  }

  private void watch(Duration limit) {
    World world = parts.world();
    Moment progressAt = world.monotonic();
    Moment end = progressAt.plus(limit);
    Optional<Progress> last = Optional.empty();
    for (world.sleep(INTERVAL); !ended && world.monotonic().isBefore(end); world.sleep(INTERVAL)) {
      Optional<Progress> sample = parts.postgres().progress();
      // before_stop shows no progress, and has its own limit.
      if (!sample.equals(last) || sample.map(Progress::script).orElse(true)) {
        progressAt = world.monotonic();
      }
      last = sample;
      try {
        if (leads
            && (world.monotonic().since(progressAt).compareTo(stallTimeout) >= 0 || hasLostKey())) {
          parts.postgres().interrupt();
        } else {
          keeper.cycleEnded();
        }
      } catch (PortFailure e) {
        // The renewals end, and the guardian's deadline applies.
      }
    }
  }

  private boolean hasLostKey() {
    return !parts.dcs().read().isLeader(parts.identity().name());
  }
}
