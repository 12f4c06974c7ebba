package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Comparables;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.takeover.FastFailover;
import dev.ordeal.agent.policy.takeover.StandbyContacts;
import dev.ordeal.world.Moment;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * With fast failover, notices that neither the store nor enough standbys have been in contact with
 * this primary for the timeout. It may have been replaced by then, so proxies must send it no
 * clients. This runs outside the cycle, which waits much longer for the store.
 */
final class IsolationWatch {
  private final AgentParts parts;
  private final TaskGroup group;
  private final AgentRequests requests;
  private volatile Optional<Duration> timeout = Optional.empty();
  private @Nullable Task task;

  IsolationWatch(AgentParts parts, TaskGroup group, AgentRequests requests) {
    this.parts = parts;
    this.group = group;
    this.requests = requests;
  }

  /** Starts or ends the watch. */
  void keep(Observation seen) {
    timeout =
        FastFailover.timeout(seen)
            .filter(_ ->
                seen.isNamedLeader()
                    && seen.server().isPrimary()
                    && FastFailover.isAvailable(seen));
    if (timeout.isPresent() && (task == null || task.isDone())) {
      task = group.spawnDedicated("watch the standbys", this::run);
    }
  }

  private void run() {
    StandbyContacts contacts = StandbyContacts.startingAt(parts.world().monotonic());
    boolean wasIsolated = false;
    for (Optional<Duration> limit = timeout; limit.isPresent(); limit = timeout) {
      Moment asked = parts.world().monotonic();
      Optional<Map<String, String>> activity = parts.postgres().standbyActivity();
      Moment now = parts.world().monotonic();
      // Without an answer it is unknown whether the standbys are gone.
      contacts =
          activity.isPresent()
              ? contacts.after(activity.get(), now)
              : StandbyContacts.startingAt(now);
      NodeSnapshot known = requests.snapshot();
      Moment heard =
          contacts.withEnough(known.store().map(StoreView::sync).orElse(SyncState.ABSENT));
      Duration silence = asked.since(Comparables.max(heard, known.storeRead().at()));
      if (silence.compareTo(limit.get().dividedBy(2)) >= 0) {
        requests.wake();
      }
      // Members that have accepted it in failsafe mode do not vote.
      boolean isolated =
          silence.compareTo(limit.get()) >= 0 && !known.leadership().failsafeActive();
      if (isolated != wasIsolated) {
        report(isolated);
      }
      wasIsolated = isolated;
      parts.world().sleep(limit.get().dividedBy(LeaderProbe.PROBES_IN_TIMEOUT));
    }
    requests.isolated(false);
  }

  private void report(boolean isolated) {
    requests.isolated(isolated);
    if (isolated) {
      parts
          .log()
          .warning(
              "no contact with the DCS or the synchronous standbys; failing the health checks of a"
                  + " primary");
    } else {
      parts.log().info("in contact with the DCS or the synchronous standbys again");
    }
  }
}
