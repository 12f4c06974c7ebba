package dev.ordeal.agent.policy;

import static dev.ordeal.agent.policy.Decisions.decides;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.Upstream;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Operator requests wait neither for jobs that may never end nor for the end of maintenance mode.
 */
final class OperatorRequestsTest {
  private static final Optional<Upstream> LEADER =
      Optional.of(new Upstream("node2", "node2", 5432, Optional.of("node1")));

  private static Action copyOfLeader() {
    Observation seen = Seen.replica().now();
    return new Action.Clone(seen.otherLeader().orElseThrow(), LEADER);
  }

  @Test
  void a_replica_that_never_finishes_starting_is_copied_again_on_request() {
    Seen starting = Seen.replica().server(ServerState.STARTING).standbySignal();
    decides(starting.job(Job.Kind.REJOIN), "job-under-way");
    decides(starting.wants(false, true, false), "reinitialization", copyOfLeader());
  }

  /** Otherwise two tools would write to one data directory. */
  @Test
  void a_running_copy_is_not_interrupted() {
    decides(
        Seen.replica()
            .server(ServerState.CREATING_REPLICA)
            .job(Job.Kind.CLONE)
            .wants(false, true, false),
        "job-under-way");
  }

  @Test
  void a_server_that_never_finishes_starting_is_restarted_on_request() {
    decides(
        Seen.replica()
            .server(ServerState.STARTING)
            .standbySignal()
            .job(Job.Kind.REJOIN)
            .wants(true, false, false),
        "restart-wanted",
        new Action.Restart(false, LEADER));
  }

  @Test
  void requests_for_a_stopped_server_work_in_maintenance_mode_too() {
    DynamicSettings paused = Settings.paused();
    Seen replica = Seen.replica().settings(paused).server(ServerState.STOPPED).standbySignal();
    decides(replica, "server-down");
    decides(replica.wants(true, false, false), "restart-wanted", new Action.Restart(false, LEADER));
    decides(replica.wants(false, true, false), "reinitialization", copyOfLeader());
    decides(
        Seen.leader()
            .noLeader()
            .settings(paused)
            .server(ServerState.STOPPED)
            .wants(true, false, false),
        "restart-wanted",
        new Action.Restart(true, Optional.empty()));
    decides(
        Seen.replica().settings(paused).emptyData().wants(false, true, false),
        "reinitialization",
        copyOfLeader());
  }

  @Test
  void after_a_switchover_in_maintenance_mode_the_old_leader_follows_the_new_one() {
    Seen down = Seen.replica().settings(Settings.paused()).server(ServerState.STOPPED);
    decides(down, "server-down");
    AgentMemory handedOver = AgentMemory.NONE.withSteppedDown();
    decides(down.remembers(handedOver), "server-down", new Action.Rejoin(LEADER));
    AgentMemory running = MemoryUpdate.after(Seen.replica().remembers(handedOver).now());
    decides(down.remembers(running), "server-down");
  }

  /** The start is a job, which normally blocks other decisions. */
  @Test
  void a_primary_that_takes_too_long_to_start_is_not_waited_for() {
    AgentMemory since = MemoryUpdate.after(Seen.leader().server(ServerState.STARTING).now());
    Seen starting =
        Seen.leader()
            .server(ServerState.STARTING)
            .remembers(since)
            .job(Job.Kind.START)
            .answers("node2", false, 1000);
    decides(starting, "job-under-way");
    decides(
        starting.later(Duration.ofSeconds(301)),
        "server-starting",
        new Action.Demote(StopMode.IMMEDIATE, true));
  }
}
