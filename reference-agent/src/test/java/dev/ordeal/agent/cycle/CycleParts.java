package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.LeaderContact;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Optional;

/** The components that carry out a decision, for tests; the lease is renewed. */
record CycleParts(AgentState agentState, JobRunner jobs, Observer observer, ActionExecutor actor) {
  static final ServerJobs.RoleListener NO_LISTENER =
      new ServerJobs.RoleListener(() -> {}, () -> {}, () -> {});

  static CycleParts of(SimulatedWorld world, AgentParts parts, TaskGroup group) {
    AgentState agentState =
        new AgentState(new CycleChannel(), world.wallClock(), world.monotonic());
    Mailbox<WakeReason> wakes = world.mailbox();
    JobRunner jobs = new JobRunner(world, group, wakes, parts.log());
    LeaseKeeper keeper =
        new LeaseKeeper(world, parts.dcs(), parts.guard(), Watchdog.NONE, parts.log(), () -> {});
    keeper.start(group);
    world.sleep(Duration.ofMillis(1));
    PendingRequests pending = new PendingRequests();
    ServerJobs work = new ServerJobs(parts, group, agentState.channel(), NO_LISTENER);
    return new CycleParts(
        agentState,
        jobs,
        new Observer(parts, agentState, keeper, jobs, pending, group, _ -> LeaderContact.NONE),
        new ActionExecutor(
            parts,
            agentState,
            keeper,
            jobs,
            pending,
            wakes,
            work,
            new PoolerPause(parts.world(), Optional.empty(), group, parts.log())));
  }

  /** Observes and carries out {@code decision}; returns whether it took the key. */
  boolean act(Decision decision) {
    return actor.act(observer.observe(DynamicSettings.DEFAULTS), decision);
  }
}
