package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How long a sleep of one minute lasts, in virtual time. */
class CycleSleepTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @Test
  void a_change_of_the_store_ends_the_sleep() {
    assertThat(sleep(StoreView.EMPTY, new WakeReason.StoreChanged("config"))).isZero();
    assertThat(sleep(StoreView.EMPTY, new WakeReason.StoreChanged("leader"))).isZero();
  }

  @Test
  void positions_and_overtaken_jobs_do_not() {
    Moment longAgo = new Moment(0);
    assertThat(
            sleep(
                StoreView.EMPTY,
                new WakeReason.StoreChanged("status"),
                new WakeReason.StoreChanged("members/node2"),
                new WakeReason.JobReplaced(new Job(Job.Kind.START, "start", longAgo))))
        .isEqualTo(MINUTE);
  }

  private static Duration sleep(StoreView store, WakeReason... waiting) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          AgentParts parts =
              Ports.parts(
                  world,
                  Ports.port(Dcs.class, method -> true),
                  Ports.port(Postgres.class, method -> Optional.empty()));
          TaskGroup group = world.group("agent");
          AgentState agentState =
              new AgentState(new CycleChannel(), world.wallClock(), world.monotonic());
          agentState.storeAnswered(store, world.wallClock(), world.monotonic());
          Mailbox<WakeReason> wakes = world.mailbox();
          JobRunner jobs = new JobRunner(world, group, wakes, Ports.log());
          AgentRequests requests =
              new AgentRequests(
                  parts, agentState.channel(), jobs, new PendingRequests(), wakes, group);
          CycleSleep cycleSleep =
              new CycleSleep(parts, agentState, requests, wakes, () -> MINUTE, () -> false);
          for (WakeReason each : waiting) {
            wakes.put(each);
          }
          Moment begin = world.monotonic();
          cycleSleep.await(begin.plus(MINUTE));
          return world.monotonic().since(begin);
        });
  }
}
