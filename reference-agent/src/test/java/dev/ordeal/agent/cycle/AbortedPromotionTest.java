package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The key is released only if the job that aborts a promotion fails. */
class AbortedPromotionTest {
  @Test
  void the_promotion_has_failed_once_the_server_is_down_and_its_job_has_ended() {
    assertThat(fails(true, Duration.ofSeconds(1))).isTrue();
  }

  @Test
  void not_if_the_server_may_have_taken_writes() {
    assertThat(fails(false, Duration.ofSeconds(1))).isFalse();
  }

  @Test
  void not_while_the_earlier_job_could_still_promote_the_server() {
    assertThat(fails(true, Duration.ofMinutes(5))).isFalse();
  }

  private static boolean fails(boolean endedInRecovery, Duration earlierJobTakes) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres postgres = Ports.port(Postgres.class, _ -> endedInRecovery);
          AgentParts parts = Ports.parts(world, Ports.port(Dcs.class, _ -> false), postgres);
          TaskGroup group = world.group("agent");
          Mailbox<WakeReason> wakes = world.mailbox();
          var jobs = new JobRunner(world, group, wakes, parts.log());
          var work = new ServerJobs(parts, group, new CycleChannel(), CycleParts.NO_LISTENER);
          jobs.begin(Job.Kind.PROMOTE, "promote", _ -> world.sleep(earlierJobTakes));
          jobs.begin(Job.Kind.PROMOTE, "promotion", work::abortPromotion);
          assertThat(wakes.take(Duration.ZERO)).containsInstanceOf(WakeReason.JobReplaced.class);
          var ended = (WakeReason.JobEnded) wakes.take(Duration.ofMinutes(1)).orElseThrow();
          group.kill();
          return ended.failure().isPresent();
        });
  }
}
