package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.NameHolder;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.replication.SlotNames;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Shuts the agent down. The lease is left to expire, as users expect. */
record Shutdown(
    AgentParts parts,
    CycleChannel cycle,
    LeaseKeeper keeper,
    JobRunner jobs,
    DynamicSettings settings) {
  static final Duration STOP = Duration.ofMinutes(1);
  static final Duration LAST_JOB = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(10);

  void run(TaskGroup group) {
    if (settings.paused()) {
      parts.log().info("PAUSE: the agent is exiting and leaves postgres running");
      return;
    }
    String me = parts.identity().name();
    StoreView store = cycle.store();
    try {
      new ShutdownWatch(parts, keeper, settings, store.isLeader(me))
          .during(this::stopServer, STOP.plus(LAST_JOB), group);
      if (cycle.published().nameHolder() != NameHolder.THIS_NODE) {
        return;
      }
      // Written first, so that a member that finds the key free sees that this server is stopped.
      writeMember(me);
      if (store.isLeader(me)) {
        Optional<Lsn> end = parts.postgres().shutdownCheckpoint();
        if (end.isPresent()) {
          parts.dcs().writeStatus(store.status().endingAt(end.get(), SlotNames.of(me)), me);
        }
        parts.dcs().releaseLeaderKey(me);
        parts.log().info("Leader key released");
      }
    } catch (PortFailure e) {
      parts
          .log()
          .error(
              "could not shut down cleanly; check whether postgres is still running: "
                  + e.getMessage());
    }
  }

  /** A job that has passed its last check may still launch a primary after the first stop. */
  private void stopServer() {
    parts.postgres().stop(StopMode.FAST, STOP);
    Moment end = parts.world().monotonic().plus(LAST_JOB);
    while (mayStartPrimary()) {
      if (parts.world().monotonic().isAfter(end)) {
        throw new PortFailure.Unavailable("timed out waiting for its start to be canceled");
      }
      stopIfRunning();
      parts.world().sleep(POLL);
    }
    stopIfRunning();
  }

  private boolean mayStartPrimary() {
    return jobs.current()
        .filter(job -> job.kind() == Job.Kind.START || job.kind() == Job.Kind.RESTART)
        .isPresent();
  }

  private void stopIfRunning() {
    if (parts.postgres().process().isPresent()) {
      parts.postgres().stop(StopMode.FAST, STOP);
    }
  }

  private void writeMember(String me) {

    MemberRole role =
        switch (cycle.role().current()) {
          case PRIMARY -> MemberRole.DEMOTED;
          case STANDBY_LEADER -> MemberRole.REPLICA;
          default -> cycle.role().current();
        };
    Map<String, Object> value =
        MemberValue.basic(parts.addresses(), ServerState.STOPPED, role, settings);
    keeper.view().id().ifPresent(lease -> parts.dcs().writeMember(me, value, lease));
  }
}
