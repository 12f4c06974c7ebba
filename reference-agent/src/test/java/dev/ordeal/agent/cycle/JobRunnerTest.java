package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobRunnerTest {
  private static final Duration LONG_ENOUGH = Duration.ofSeconds(10);

  private final RealWorld world = RealWorld.of(1);
  private final Mailbox<WakeReason> wakes = world.mailbox();
  private final JobRunner jobs = new JobRunner(world, world.group("jobs"), wakes, Ports.log());

  @Test
  void the_end_of_a_job_wakes_the_cycle_with_its_result() {
    jobs.begin(Job.Kind.START, "start", _ -> {});
    assertThat(wakes.take(LONG_ENOUGH)).get().isInstanceOf(WakeReason.JobEnded.class);
    assertThat(jobs.current()).isEmpty();
  }

  @Test
  void a_replaced_job_is_reported() {
    jobs.begin(Job.Kind.RESTART, "restart", _ -> world.sleep(LONG_ENOUGH));
    jobs.begin(Job.Kind.DEMOTE, "demote", _ -> {});
    assertThat(wakes.take(LONG_ENOUGH))
        .get()
        .isInstanceOfSatisfying(
            WakeReason.JobReplaced.class,
            replaced -> assertThat(replaced.job().kind()).isEqualTo(Job.Kind.RESTART));
  }

  @Test
  void a_failed_job_pauses_before_its_end_unless_it_skips_the_pause() {
    SimulatedWorld.run(1, SimulationLimits.USUAL, JobRunnerTest::failWithAndWithoutPause);
  }

  private static void failWithAndWithoutPause(SimulatedWorld world) {
    Mailbox<WakeReason> wakes = world.mailbox();
    var jobs = new JobRunner(world, world.group("jobs"), wakes, Ports.log());
    for (boolean skipPause : List.of(true, false)) {
      jobs.begin(
          Job.Kind.HAND_OVER,
          "switchover",
          work -> {
            if (skipPause) {
              work.skipPause();
            }
            throw new PortFailure.Unavailable("the server has died");
          });
      assertThat(wakes.take(Duration.ofMillis(400)).isPresent()).isEqualTo(skipPause);
    }
    assertThat(wakes.take(LONG_ENOUGH)).get().isInstanceOf(WakeReason.JobEnded.class);
  }

  /** Otherwise it would count as running forever and block all other jobs. */
  @Test
  void a_job_interrupted_by_a_bug_has_ended() {
    List<String> mistakes = new ArrayList<>();
    JobRunner surviving =
        new JobRunner(
            world,
            world.group("jobs"),
            wakes,
            Ports.port(AgentMessages.class, method -> mistakes.add(method)));
    surviving.begin(
        Job.Kind.START,
        "start",
        _ -> {
          throw new IllegalStateException("a mistake");
        });
    assertThat(wakes.take(LONG_ENOUGH))
        .get()
        .isInstanceOfSatisfying(
            WakeReason.JobEnded.class, ended -> assertThat(ended.failure()).isPresent());
    assertThat(surviving.current()).isEmpty();
    assertThat(mistakes).containsExactly("internalError");
  }

  @Test
  void a_job_can_change_its_kind() {
    Mailbox<Boolean> mayEnd = world.mailbox();
    Mailbox<Boolean> changed = world.mailbox();
    jobs.begin(
        Job.Kind.HAND_OVER,
        "switchover",
        work -> {
          work.changeKind(Job.Kind.DEMOTE);
          changed.put(work.isCurrent());
          mayEnd.take(LONG_ENOUGH);
        });
    assertThat(changed.take(LONG_ENOUGH)).contains(true);
    assertThat(jobs.current()).map(Job::kind).contains(Job.Kind.DEMOTE);
    mayEnd.put(true);
    assertThat(wakes.take(LONG_ENOUGH)).get().isInstanceOf(WakeReason.JobEnded.class);
    assertThat(jobs.ended().jobs()).isEqualTo(1);
  }

  @Test
  void a_stopping_agent_begins_no_jobs() {
    jobs.close();
    jobs.begin(Job.Kind.START, "start", _ -> wakes.put(new WakeReason.Requested()));
    assertThat(jobs.current()).isEmpty();
    assertThat(wakes.take(Duration.ofMillis(100))).isEmpty();
  }
}
