package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WalComparisonQueryTest {
  private static final Duration ANSWER_TIME = Duration.ofSeconds(1);

  @Test
  void a_late_answer_counts_unless_a_job_has_run_since_its_query() {
    assertThat(lateAnswerAfter(Seen.replica())).isEqualTo(WalComparison.DIVERGED);
    assertThat(lateAnswerAfter(Seen.replica().job(Job.Kind.REJOIN)))
        .isEqualTo(WalComparison.UNKNOWN);
  }

  @Test
  void the_answer_of_a_former_leader_does_not_count() {
    assertThat(lateAnswer(Seen.replica(), Seen.replica().ledBy("node3")))
        .isEqualTo(WalComparison.UNKNOWN);
  }

  private static WalComparison lateAnswerAfter(Seen between) {
    return lateAnswer(between, Seen.replica());
  }

  private static WalComparison lateAnswer(Seen between, Seen last) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  _ -> {
                    world.sleep(ANSWER_TIME);
                    return Optional.of(WalComparison.DIVERGED);
                  });
          var query = new WalComparisonQuery(postgres, world.group("agent"), Seen.NOW);
          query.compare(Seen.replica().now());
          query.compare(Seen.replica().later(Duration.ofSeconds(2)).now());
          query.compare(between.later(Duration.ofSeconds(2)).now());
          world.sleep(ANSWER_TIME);
          return query.compare(last.later(Duration.ofSeconds(4)).now());
        });
  }
}
